#include "model/cluster/node_numbers.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "model/groups/owners.hpp"
#include "model/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/node_rows.hpp"

namespace clus::model {
namespace {

// An add or an eviction that is under way keeps its number, because it is undone or ended by that number.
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

// A group that no other node could take is still lost on the evicted one.
failover::Place place_without(failover::Place place, failover::NodeNumber node) {
  if (place.owner() == node) place.wait_on(0);
  if (place.source() == node) (void)place.turn_back(false);
  if (place.target() == node) place.redirect(failover::kAnyNode);
  failover::Place::Memory memory = place.memory();
  std::erase(memory.failed_on, node);
  for (failover::NodeNumber* const remembered : {&memory.drained_from, &memory.exempt_on, &memory.activated_on})
    if (*remembered == node) *remembered = 0;
  return {place.state(), place.owner(), place.target(), place.source(), std::move(memory)};
}

void forget_in_groups(Transaction& tx, const std::string& cluster_id, std::uint32_t number) {
  for (auto& [key, row] : tx.list(keys::run_groups(cluster_id))) {
    const failover::Place before = read_place(row);
    const failover::Place after = place_without(before, number);
    if (after == before) continue;
    write_place(row, after);
    tx.write(key, row);
  }
}

void forget_value(Transaction& tx, const std::string& key, Record record, const char* value, std::uint32_t number) {
  if (record.number(value) != number) return;
  record.remove(value);
  tx.write(key, record);
}

// It happens now and not in the eviction, because a released version may have made that.
void forget_former_node(Transaction& tx, const std::string& cluster_id, std::uint32_t number) {
  forget_owner(tx, cluster_id, number);
  forget_in_groups(tx, cluster_id, number);
  for (auto& [key, row] : tx.list(keys::run_nodes(cluster_id)))
    forget_value(tx, key, std::move(row), value::kDrainTarget, number);
  const std::string root = keys::reg(cluster_id, "");
  forget_value(tx, root, tx.read(root).value_or(Record{}), "LowerQuorumPriorityNodeId", number);
}

}  // namespace

// NextNode goes on counting, because released versions take it as the next number.
NewNumber take_node_number(Transaction& tx, const std::string& cluster_id, Record cluster) {
  const NewNumber taken{lowest_free_number(tx, cluster_id), cluster.number(value::kNextNode, 1)};
  cluster.set_number(value::kNextNode, taken.serial + 1);
  tx.write(keys::cluster(cluster_id), cluster);
  if (taken.number != taken.serial) forget_former_node(tx, cluster_id, taken.number);
  return taken;
}

}  // namespace clus::model
