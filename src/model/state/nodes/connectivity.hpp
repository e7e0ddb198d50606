#pragma once
// Concludes from the probes of all machines which interfaces reach their network. Pure.
//
// No machine can fail the interface of another. An interface is cut off only if its own machine reaches nobody through
// it, and a second machine misses it while reaching a third address that the first has tried, too.
#include <string>
#include <vector>

#include "model/state/nodes/machine_interfaces.hpp"
#include "model/state/nodes/network_states.hpp"

namespace clus::model {

// An address of a machine whose daemon is alive.
struct ProbingAddress {
  std::string machine;
  MachineAddress own;
};

Connectivity connectivity_of(const MachineAddress& own, const std::vector<ProbingAddress>& site);

// Returns whether an interface that was cut off still is, although the evidence has gaps: it reaches nobody, and
// another machine is there to be reached.
bool stays_cut_off(const MachineAddress& own, const std::vector<ProbingAddress>& site);

// Returns whether a machine has lost the other machines in the subnet of this address, and no other host answers there.
bool is_isolated(const std::string& machine, const IpAddress& address, const std::vector<ProbingAddress>& site);

// Returns those of all machines, also of the ones that are no nodes.
std::vector<ProbingAddress> probing_addresses(Transaction& tx);

}  // namespace clus::model
