#pragma once
// Applies the faults injected into CreateCluster to the later join attempts of a node that did not come up during that
// call.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns whether a permanent injected fault keeps the node from joining. Faults with a limited count are ignored,
// because the number of join attempts depends on how often the cluster is read.
bool is_kept_from_joining(Transaction& tx, const std::string& cluster_id, const std::string& node);

}  // namespace clus::model
