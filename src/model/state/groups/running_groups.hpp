#pragma once
// Questions about the run-time rows of all groups of a cluster, which a RowIndex answers where there are many.
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "failover/place.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Returns how many groups each node owns.
std::map<failover::NodeNumber, std::size_t> count_groups_of_nodes(Transaction& tx, const std::string& cluster_id);

// Returns the groups in their order. Of many it leaves out those whose resources are all online, if that is cheap.
std::vector<std::string> without_most_online(Transaction& tx, const std::string& cluster_id,
                                             std::vector<std::string> group_ids);

}  // namespace clus::model
