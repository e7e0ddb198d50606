#pragma once
// A unit of systemd, for the time of one call. Methods throw a Failure, also when the token is stopped.
#include <optional>
#include <string>

#include "runner/processes/bus.hpp"

namespace clus::runner::processes {

// Returns whether this names a service, and may stand in a path.
bool is_service_name(const std::string& name);

std::string path_of_unit(const std::string& name);

class Unit {
 public:
  Unit(Bus& bus, std::string name, std::stop_token token)
      : bus_(bus), name_(std::move(name)), path_(path_of_unit(name_)), token_(std::move(token)) {}

  const std::string& name() const { return name_; }
  Bus::Values list(const char* property) const;
  std::string get(const char* property) const { return list(property).at(0); }
  Bus::Values list_of_service(const char* property) const;
  std::string get_of_service(const char* property) const { return list_of_service(property).at(0); }
  std::string source_of_mount() const;
  Unit other(std::string name) const { return {bus_, std::move(name), token_}; }

  // Returns what tells this run from the next one; nothing unless the unit is active.
  std::string run() const;

  bool is_at_rest() const;
  bool has_failed() const { return get("ActiveState") == "failed"; }
  bool has_failed_after_start() const;   // its last start had succeeded
  bool has_failed_while_active() const;  // for such a unit: systemd has then skipped ExecStop

  // Both return the result of the job. The second starts no other unit, and waits for none.
  std::string start() const;
  std::string start_alone() const;

  void await_change() const;  // returns when it is neither starting nor stopping

  // Both return when no process is left.
  void stop() const;
  void kill() const;

  void forget_failures() const;
  void reload_if_changed() const;

  // Says why a unit does not run.
  Failure ending() const;

  // After a stop: says why that has failed. `blames_main`: an unclean exit of the main process counts, too.
  std::optional<Failure> failure_of_stop(bool blames_main) const;
  std::string whereabouts() const { return "Its output is in \"journalctl -u " + name_ + "\"."; }

 private:
  const char* prepare_stop() const;
  bool has_processes() const;
  bool has_main_failed() const;

  Bus& bus_;
  const std::string name_, path_;
  const std::stop_token token_;
};

}  // namespace clus::runner::processes
