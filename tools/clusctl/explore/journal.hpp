#pragma once
// Follows what the processes of a run write to its journal: config/exploration.hpp.
// A trial's run owns it, and calls it in the main thread. What it is given outlives it.
#include "explore/conduct.hpp"
#include "explore/plan.hpp"
#include "explore/trial.hpp"

namespace clusctl::explore {

class Journal {
 public:
  // Fills in the trial, but for its findings.
  Journal(const std::string& folder, Trial& trial);

  // Takes the lines that are new.
  void follow();

  // Returns the finding for a command that does not exit, at the call that it repeats or has made last.
  Finding hang() const;

  bool has_calls() const { return !last_call_.function.empty(); }

  struct Process {
    std::string program;
    std::uint32_t fatal = 0;  // the signal or exception that has ended it
  };
  std::vector<Process> processes;  // that have called the API

  std::string place_of_last_call() const { return last_call_.function + last_call_.place.dump(); }

  Plan plan;
  Json disturbance;  // its record; null until its call comes
  std::vector<Finding> leaks, misuses;
  int processes_without_exit = 0, unloads = 0;  // one that has unloaded the library cannot note its exit
  bool has_aborted = false;
  std::size_t spins = 0;  // the highest count

 private:
  void take(const Json& record);

  const std::string file_;
  Trial& trial_;
  std::int64_t position_ = 0;
  std::size_t snapshots_ = 0;
  std::map<std::uint64_t, std::size_t> newest_processes_;  // by id, which the system reuses
  Conduct conduct_;
  CallSite last_call_;
  std::map<std::string, std::pair<std::size_t, CallSite>> entries_;  // since the disturbance
  std::set<std::string> known_;                                      // findings
};

}  // namespace clusctl::explore
