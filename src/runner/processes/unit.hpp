#pragma once
// A unit of systemd, for the time of one call. Methods throw a Failure, also when the token is stopped.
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
  std::string get_of_service(const char* property) const;

  // Returns what tells this run from the next one; nothing unless the unit is active.
  std::string run() const;

  std::string start() const;  // returns the result of the job

  // Both return when no process is left.
  void stop() const;
  void kill() const;

  void forget_failures() const;
  void reload_if_changed() const;

  // Says why a unit does not run.
  Failure ending() const;
  std::string whereabouts() const { return "Its output is in \"journalctl -u " + name_ + "\"."; }

 private:
  bool is_at_rest() const;
  bool has_processes() const;

  Bus& bus_;
  const std::string name_, path_;
  const std::stop_token token_;
};

}  // namespace clus::runner::processes
