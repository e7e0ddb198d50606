#pragma once
// A member that its create has left behind goes on by itself, and meets the faults of that create.
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

// Returns whether a lasting fault fails one of the node's steps. A counted fault does not: how often a node has tried would
// depend on who looks.
bool is_kept_from_joining(Transaction& tx, const std::string& cluster_id, const std::string& node);

}  // namespace clus::model
