#include "model/cluster/node_numbers.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "model/ground/keys.hpp"
#include "model/hosting/hosting.hpp"
#include "model/state/nodes/node_rows.hpp"

namespace clus::model {
namespace {

// Returns the lowest unused node number. A node that is still being added or evicted keeps its number, because the
// rollback or completion refers to it.
std::uint32_t lowest_free_number(Transaction& tx, const std::string& cluster_id) {
  std::vector<std::uint32_t> taken;
  const std::string rows = keys::run_nodes(cluster_id);
  for (const std::string& key : tx.first_keys(rows, store::prefix_end(rows), 0)) taken.push_back(number_at(key));
  for (const auto& [key, attempt] : tx.list(std::string(keys::kAttempts))) {
    if (attempt.text(value::kCluster) != cluster_id) continue;
    const std::uint32_t kept = attempt.number(value::kNumber);
    taken.insert(std::lower_bound(taken.begin(), taken.end(), kept), kept);
  }
  std::uint32_t number = 1;
  for (const std::uint32_t each : taken)
    if (each == number) ++number;
  return number;
}

void forget_value(Transaction& tx, const std::string& key, Record record, const char* value, std::uint32_t number) {
  if (record.number(value) != number) return;
  record.remove(value);
  tx.write(key, record);
}

// Removes all references to an evicted node before its number is reused. A stored cluster may still have such
// references.
void forget_former_node(Transaction& tx, Context context, const std::string& cluster_id, std::uint32_t number) {
  Hosting hosting(tx, context, cluster_id);
  hosting.raise({.kind = GroupEvent::Kind::OwnerGone, .nodes = {number}});
  hosting.raise({.kind = GroupEvent::Kind::NumberReused, .nodes = {number}});
  for (auto& [key, row] : tx.list(keys::run_nodes(cluster_id)))
    forget_value(tx, key, std::move(row), value::kDrainTarget, number);
  const std::string root = keys::reg(cluster_id, "");
  forget_value(tx, root, tx.read(root).value_or(Record{}), "LowerQuorumPriorityNodeId", number);
}

}  // namespace

NewNumber take_node_number(Transaction& tx, Context context, const std::string& cluster_id, Record cluster) {
  const NewNumber taken{lowest_free_number(tx, cluster_id), cluster.number(value::kNextNode, 1)};
  // NextNode is the serial number of the next new node, and so stays above all node numbers.
  cluster.set_number(value::kNextNode, taken.serial + 1);
  tx.write(keys::cluster(cluster_id), cluster);
  if (taken.number != taken.serial) forget_former_node(tx, context, cluster_id, taken.number);
  return taken;
}

}  // namespace clus::model
