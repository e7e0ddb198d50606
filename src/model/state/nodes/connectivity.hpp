#pragma once
// Derives from the network probes of all machines which interfaces can reach their network.
//
// One machine alone can never fail another machine's interface. An interface of machine A is cut off only if A reaches
// no host through it, and a machine B gets no answer from A while B reaches a third address that A does not.
#include <string>
#include <vector>

#include "model/state/nodes/machine_interfaces.hpp"
#include "model/state/nodes/network_states.hpp"

namespace clus::model {

// An IP address, with its probe results, of a machine whose daemon is running.
struct ProbingAddress {
  std::string machine;
  MachineAddress own;
};

Connectivity connectivity_of(const MachineAddress& own, const std::vector<ProbingAddress>& site);

// Returns whether an interface that is marked as cut off must keep that mark: it still reaches no host, while another
// machine has a carrier in the same subnet.
bool stays_cut_off(const MachineAddress& own, const std::vector<ProbingAddress>& site);

// Returns whether `machine` has lost contact with the other machines in the subnet of `address`, and reaches no other
// host there.
bool is_isolated(const std::string& machine, const IpAddress& address, const std::vector<ProbingAddress>& site);

// Returns the addresses that have probe results, on all running machines, including machines that are not cluster
// nodes.
std::vector<ProbingAddress> probing_addresses(Transaction& tx);

}  // namespace clus::model
