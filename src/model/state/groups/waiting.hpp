#pragma once
// Which groups have to be looked at when what they may wait for has changed. One that nobody wants online needs no
// look.
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

// Returns whether the group is not all online, and is meant to start something or to go back to another node.
bool may_wait(Transaction& tx, const std::string& cluster_id, const std::string& group_id);

}  // namespace clus::model
