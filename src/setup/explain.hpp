#pragma once
// The sentences for a setup call that has failed: its cause (base/cause.hpp), and parts of its log lines. failures.hpp owns
// the facts that they describe.
#include <string>

#include "setup/environment.hpp"
#include "setup/phase_faults.hpp"

namespace clus::setup {

// A phase that did not succeed, of a node or of the cluster.
struct Failure {
  std::string node;  // empty: the cluster
  Phase phase;
  Error status;
  Injection injection{};  // into that phase

  bool is_injected() const { return injection.effect.is_injected() && injection.effect.status == status; }
};

// Returns "200 (FormingCluster)".
std::string phase_in_words(Phase phase);

// Returns the cause, with the remedy where there is one. That of an injected failure says what has injected it.
std::string describe(const Environment& environment, const Failure& failure);

// Returns the end of the failure's log line: ", by fault 3", or ", delayed by the scenario (KEY)" for a timeout.
// Empty: no fault has caused it.
std::string origin_in_log(const Failure& failure);

// Returns what to add to the cause of a cleanup that has not ended, after a space; empty: the machine runs nothing.
std::string hint_at_running(const Environment& environment, const std::string& machine);

// Returns what a lower layer has told of the status, or else names the phase that has failed with it.
std::string describe_phase(Phase phase, Error status);

}  // namespace clus::setup
