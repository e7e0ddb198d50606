#pragma once
// A handle to a systemd unit for the duration of one driver call. Methods throw a Failure, also when the token is
// stopped.
#include <optional>
#include <string>

#include "runner/processes/bus.hpp"

namespace clus::runner::processes {

// Returns whether `name` is a valid name of a .service unit, and so safe in a file path.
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

  // Returns an ID of the unit's current run, which changes with each start. Empty unless the unit is active.
  std::string run() const;

  bool is_at_rest() const;
  bool has_failed() const { return get("ActiveState") == "failed"; }
  // Returns whether the unit has failed although its last start had succeeded.
  bool has_failed_after_start() const;
  // Returns whether the main process ended while the unit was active, so before any stop began.
  bool has_ended_while_active() const;
  // Returns whether the main process failed, or the watchdog fired, while the unit was active. systemd then skips
  // ExecStop.
  bool has_failed_while_active() const;

  // Starts the unit, and returns the job's result. start_alone() also does, but ignores the unit's dependencies.
  std::string start() const;
  std::string start_alone() const;

  void await_change() const;  // waits until the unit is neither starting nor stopping

  // Stops the unit. Like kill(), returns only when none of its processes is left.
  void stop() const;
  void kill() const;

  void forget_failures() const;
  void reload_if_changed() const;

  // Returns a Failure that explains why the unit is no longer running.
  Failure ending() const;

  // Returns why the unit's last stop failed, or nothing if it succeeded. An unclean exit of the main process counts as
  // a failure only with `blames_main`.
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
