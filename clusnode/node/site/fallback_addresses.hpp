#pragma once
// Alternative addresses at which this machine reaches the others when the network of their --address fails. The daemon
// derives them from the stored interfaces, and saves them in a file for other processes and the next boot.
#include <map>
#include <string>
#include <vector>

#include "model/state/nodes/machine_interfaces.hpp"
#include "net/fallbacks.hpp"
#include "node/host/settings.hpp"

namespace clus::node {

inline Path fallbacks_file(const Files& files) { return files.data() / "addresses.json"; }

using AddressesOfMachines = std::map<std::string, std::vector<model::MachineAddress>>;  // by machine name

// Returns each other machine's fallback addresses: those in this machine's subnets, except any that several machines
// have, as on a container bridge. A machine needs two such adapters, or one if it is in the previous result `before`,
// because an adapter that loses its link can lose its address.
net::Fallbacks fallbacks_among(const Settings& settings, const AddressesOfMachines& addresses,
                               const net::Fallbacks& before);

// Recomputes the fallback addresses, applies them to this process and saves them. Throws if the file cannot be written.
void note_fallback_addresses(const Files& files, const Settings& settings, store::Store& site);

// Applies the saved fallback addresses to this process. Returns whether there are any.
bool use_fallback_addresses(const Files& files);

}  // namespace clus::node
