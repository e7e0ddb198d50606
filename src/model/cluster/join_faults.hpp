#pragma once
// A node that did not come up during CreateCluster keeps trying to join, and that call's injected faults still apply to
// it.
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

// Returns whether a permanent injected fault fails one of the node's join phases. Faults with a count are ignored,
// because the number of attempts would depend on when programs read the cluster.
bool is_kept_from_joining(Transaction& tx, const std::string& cluster_id, const std::string& node);

}  // namespace clus::model
