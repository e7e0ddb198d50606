#pragma once
// Finds the network interfaces of one node by their names, "<node> - <adapter>", without reading the interfaces of
// other nodes.
#include <optional>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns the registry keys of a node's interfaces, if a lookup by name finds an interface on every network of the
// cluster. Otherwise returns nothing, and the caller must search all interfaces.
std::optional<std::vector<Record>> interfaces_named_after(Transaction& tx, const std::string& cluster_id,
                                                          const std::string& node_name);

}  // namespace clus::model
