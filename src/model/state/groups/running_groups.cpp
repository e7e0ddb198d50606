#include "model/state/groups/running_groups.hpp"

#include <algorithm>

#include "base/numbers.hpp"
#include "model/ground/keys.hpp"

namespace clus::model {

std::map<failover::NodeNumber, std::size_t> count_groups_of_nodes(Transaction& tx, const std::string& cluster_id) {
  std::map<failover::NodeNumber, std::size_t> loads;
  for (const auto& [node, count] : tx.count(indexes::kByOwner, cluster_id))
    loads[stored_number(node)] = static_cast<std::size_t>(count);
  return loads;
}

Rows groups_of_node(Transaction& tx, const std::string& cluster_id, failover::NodeNumber node) {
  return tx.find(indexes::kByOwner, cluster_id, {std::to_string(node)});
}

Rows groups_drained_from(Transaction& tx, const std::string& cluster_id, failover::NodeNumber node) {
  return tx.find(indexes::kByCondition, cluster_id, {indexes::drained_from(node)});
}

std::vector<std::string> without_most_online(Transaction& tx, const std::string& cluster_id,
                                             std::vector<std::string> group_ids) {
  constexpr std::size_t kMany = 32;
  if (group_ids.size() < kMany) return group_ids;
  const std::vector<std::string> others = tx.find_keys(indexes::kByCondition, cluster_id, {indexes::kNotOnline});
  std::erase_if(group_ids, [&](const std::string& id) {
    return others.empty() || !std::binary_search(others.begin(), others.end(), keys::run_group(cluster_id, id));
  });
  return group_ids;
}

}  // namespace clus::model
