#include "model/state/groups/running_groups.hpp"

#include <algorithm>

#include "model/keys.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/row_index.hpp"

namespace clus::model {
namespace {

constexpr char kNotOnline[] = "not online";  // every other term is the number of a node

RowIndex running_index(Transaction& tx, const std::string& cluster_id) {
  return {tx, cluster_id, keys::run_groups(cluster_id), [](const Record& row) {
            std::vector<std::string> terms{std::to_string(row.number(value::kOwner))};
            if (row.big(value::kOnlineSince) == 0) terms.emplace_back(kNotOnline);
            return terms;
          }};
}

}  // namespace

std::map<failover::NodeNumber, std::size_t> count_groups_of_nodes(Transaction& tx, const std::string& cluster_id) {
  std::map<failover::NodeNumber, std::size_t> loads;
  RowIndex index = running_index(tx, cluster_id);
  if (const auto counts = index.counts()) {
    for (const auto& [term, count] : *counts)
      if (term != kNotOnline) loads[static_cast<failover::NodeNumber>(std::stoul(term))] = count;
  } else {
    for (const auto& [key, row] : index.list()) ++loads[row.number(value::kOwner)];
  }
  return loads;
}

std::vector<std::string> without_most_online(Transaction& tx, const std::string& cluster_id,
                                             std::vector<std::string> group_ids) {
  if (group_ids.size() < kManyRows) return group_ids;
  if (const auto others = running_index(tx, cluster_id).keys_with(kNotOnline, 2 * group_ids.size()))
    std::erase_if(group_ids, [&](const std::string& id) {
      return others->empty() || !std::binary_search(others->begin(), others->end(), keys::run_group(cluster_id, id));
    });
  return group_ids;
}

}  // namespace clus::model
