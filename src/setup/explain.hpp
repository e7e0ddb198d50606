#pragma once
// Builds the error texts and log messages for a failed setup call, from the failures that failures.hpp records.
#include <string>

#include "setup/environment.hpp"
#include "setup/phase_faults.hpp"

namespace clus::setup {

// A setup phase that failed, for one node or for the whole cluster.
struct Failure {
  std::string node;  // empty for a cluster-wide phase
  Phase phase;
  Error status;
  Injection injection{};  // the error or delay that was injected into the phase, if any

  bool is_injected() const { return injection.effect.is_injected() && injection.effect.status == status; }
};

// Returns the phase's number and name, such as "200 (FormingCluster)".
std::string phase_in_words(Phase phase);

// Returns the error text for a failed phase, with a remedy if there is one. For an injected failure, names the fault.
std::string describe(const Environment& environment, const Failure& failure);

// Returns the suffix of a failure's log line that names the injected fault, such as ", by fault 3" or ", delayed by the
// scenario (KEY)". Empty if no fault caused the failure.
std::string origin_in_log(const Failure& failure);

// Returns sentences to append to the error text of an unfinished node cleanup, naming the resources that the machine
// has not yet stopped. The text begins with a space, and is empty if the machine runs nothing.
std::string hint_at_running(const Environment& environment, const std::string& machine);

// Returns the error text that a lower layer has set for `status`, or else a sentence that names the failed phase.
std::string describe_phase(Phase phase, Error status);

}  // namespace clus::setup
