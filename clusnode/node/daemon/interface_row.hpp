#pragma once
// The row in which a daemon publishes the interfaces of its machine.
#include <functional>
#include <string>
#include <vector>

#include "model/state/nodes/machine_interfaces.hpp"
#include "store/store.hpp"

namespace clus::node {

std::vector<model::MachineAddress> read_own_addresses();  // throws

// Writes the row if the interfaces have changed. A site without a runner has no use for it, so nothing is read from the
// kernel or written there. Throws.
void publish_interfaces(const std::string& machine, store::Store& copy, store::Store& origin,
                        const std::function<std::vector<model::MachineAddress>()>& addresses = read_own_addresses);

}  // namespace clus::node
