#pragma once
// Why a setup call has failed, in words: base/cause.hpp.
#include <string>

#include "faults/fault.hpp"
#include "membership/machine.hpp"
#include "model/transaction.hpp"

namespace clus::setup {

// A node that stopped: where, and with which status. By a fault the cluster as a whole may stop, too.
struct Stopped {
  std::string node;  // empty: the cluster
  Phase phase;
  Error status;
  faults::Effect asked{};  // of the fault that has made it stop

  bool is_asked_for() const { return asked.is_injected(); }
};

// Returns "200 (FormingCluster)".
std::string phase_in_words(Phase phase);

// A sentence on it, with the remedy where there is one.
std::string describe(model::Context context, const Stopped& stopped, bool is_machine);

// The same for a machine that is alive and cannot join a real cluster. Empty: that is not why it has stopped.
std::string describe_real_machine(model::Context context, const Stopped& stopped);

// Returns what a lower layer has told of the status, or else names the phase that has failed with it.
std::string describe_phase(Phase phase, Error status);

}  // namespace clus::setup
