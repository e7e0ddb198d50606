#pragma once
// Says from afar what is wrong with a machine, and what to do.
#include <optional>
#include <string>
#include <vector>

#include "model/state/nodes/shifts.hpp"
#include "node/site/status.hpp"

namespace clus::node {

// Returns the troubles that `machine` has told, or else the one that follows from what is seen of it; none: it is well.
std::vector<std::string> diagnose(const MachineStatus& machine, bool site_has_majority);

// What the copy and the report of a machine say of its runner.
struct RunnerFacts {
  std::optional<model::Shift> shift{};
  std::optional<Report> report{};  // none: its daemon does not answer
  bool is_starting = false;        // its daemon has just started, and its runner follows that
  bool is_real_node = false;       // of a real cluster
  bool site_has_real_cluster = false;
};

std::string runner_state(const RunnerFacts& facts);  // as in MachineStatus

// Returns why no real resource runs on a machine that serves, with the remedy; empty: it is well, or has worse troubles.
std::string runner_trouble(const RunnerFacts& facts);

}  // namespace clus::node
