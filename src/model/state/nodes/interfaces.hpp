#pragma once
// Finds the interfaces of one node without reading those of the others. They are called "<node> - <adapter>", and a
// node has one on each network, unless its cluster is real.
#include <optional>
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

// Returns their keys, at least one. Nothing: their names do not lead to all of them, so the caller has to search.
std::optional<std::vector<Record>> interfaces_named_after(Transaction& tx, const std::string& cluster_id,
                                                          const std::string& node_name);

}  // namespace clus::model
