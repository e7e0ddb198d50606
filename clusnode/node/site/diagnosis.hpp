#pragma once
// Diagnoses a machine from its observed status for `clusnode status`, and suggests a remedy.
#include <optional>
#include <string>
#include <vector>

#include "model/state/nodes/shifts.hpp"
#include "node/site/status.hpp"

namespace clus::node {

// Returns that `machine` is too old, or else the problems that it has reported, or else the problem that its status
// implies. Empty if the machine is healthy.
std::vector<std::string> diagnose(const MachineStatus& machine, bool site_has_majority);

// What is known about a machine's runner, the process that runs its resources.
struct RunnerFacts {
  std::optional<model::Shift> shift{};
  std::optional<Report> report{};  // absent if the machine's daemon does not answer
  bool is_starting = false;        // the daemon has just started, so the runner may not be up yet
  bool is_real_node = false;       // the machine is a node of a real cluster
};

// Returns the state of the runner's lease: "open", "closed", or "none" if the machine has no runner.
std::string runner_state(const RunnerFacts& facts);

// Returns why a machine cannot run real resources, with the remedy. Empty if all is well, or if the daemon itself is
// not serving.
std::string runner_trouble(const RunnerFacts& facts);

}  // namespace clus::node
