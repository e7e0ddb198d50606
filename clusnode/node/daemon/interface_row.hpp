#pragma once
// Publishes this machine's network interfaces in the site's store.
#include <functional>
#include <string>
#include <vector>

#include "model/state/nodes/machine_interfaces.hpp"
#include "store/store.hpp"

namespace clus::node {

std::vector<model::MachineAddress> read_own_addresses();  // reads this machine's addresses from the kernel; throws

// Stores this machine's network interfaces if they have changed. Does nothing if none are stored yet and no machine has
// a resource runner. Throws on failure.
void publish_interfaces(const std::string& machine, store::Store& copy, store::Store& origin,
                        const std::function<std::vector<model::MachineAddress>()>& addresses = read_own_addresses);

}  // namespace clus::node
