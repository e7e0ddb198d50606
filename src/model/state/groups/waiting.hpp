#pragma once
// Selects the groups to re-evaluate when something that they may wait for, such as a node or a provider, has changed.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns whether a group is not fully online, and either has a resource that should be online or may fail back to
// another node.
bool may_wait(Transaction& tx, const std::string& cluster_id, const std::string& group_id);

}  // namespace clus::model
