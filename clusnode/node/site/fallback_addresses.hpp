#pragma once
// The addresses at which this machine reaches the others when the network of their --address fails. The daemon learns
// them from the site, and keeps them in a file for the other processes and for the next boot.
#include <map>
#include <string>
#include <vector>

#include "model/state/nodes/machine_interfaces.hpp"
#include "net/fallbacks.hpp"
#include "node/host/settings.hpp"

namespace clus::node {

inline Path fallbacks_file(const Files& files) { return files.data() / "addresses.json"; }

using AddressesOfMachines = std::map<std::string, std::vector<model::MachineAddress>>;  // by name

// Returns the addresses of other machines that lie in a subnet of this one. One that several machines have, as on a
// container bridge, does not count. Nor does a machine that has a single adapter then, unless it had more `before`: a
// network manager takes the address from an adapter that has lost its link.
net::Fallbacks fallbacks_among(const Settings& settings, const AddressesOfMachines& addresses,
                               const net::Fallbacks& before);

void note_fallback_addresses(const Files& files, const Settings& settings, store::Store& site);  // throws

// Puts what the file has into effect for this process. Returns whether there is any.
bool use_fallback_addresses(const Files& files);

}  // namespace clus::node
