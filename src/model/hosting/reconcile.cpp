#include "model/hosting/reconcile.hpp"

#include <algorithm>
#include <set>

#include "failover/candidates.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/network_changes.hpp"
#include "model/state/nodes/node_power.hpp"
#include "model/state/nodes/resiliency.hpp"
#include "model/state/nodes/witness.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

using OccasionKind = membership::Occasion::Kind;

// Returns a member that can acquire the witness, trying the owner of the witness's group first. Returns 0 if none can.
failover::NodeNumber where_it_works(Hosting& hosting, const HostedResource& witness,
                                    const membership::ClusterFacts& cluster) {
  std::set<failover::NodeNumber> members;
  for (const membership::NodeFacts& node : cluster.nodes)
    if (node.is_member) members.insert(node.number);
  std::vector<failover::Node> nodes = hosting.world().nodes;
  std::stable_partition(nodes.begin(), nodes.end(),
                        [&](const failover::Node& node) { return node.number == witness.group.place.owner(); });
  for (const failover::Node& node : nodes) {
    if (!members.contains(node.number) || !failover::can_run_on(witness.resource(), node.number)) continue;
    if (hosting.dispatch().arbitrate(witness.group, witness.resource(), node)) return node.number;
  }
  return 0;
}

bool should_try_witness(MembershipRows& rows, membership::Occasion occasion) {
  if (rows.facts().has_quorum) return false;
  const auto row = rows.tx().read(keys::run_quorum(rows.cluster_id()));
  if (!row || row->number(value::kWitnessLost) == 0) return false;
  return occasion.kind == OccasionKind::Witness || occasion.kind == OccasionKind::Force || rows.has_started_any() ||
         !membership::derive(rows.facts(), occasion).came.empty();
}

// Retries a failed witness on the nodes that would be members with its vote. On failure, schedules another try after
// RetryPeriodOnFailure.
void try_witness(MembershipRows& rows, Context context, membership::Occasion occasion) {
  Transaction& tx = rows.tx();
  Hosting hosting(tx, context, rows.cluster_id());
  const auto witness = hosting.load_resource_with_group(witness_of(tx, rows.cluster_id()));
  membership::ClusterFacts hoped = rows.facts();
  hoped.witness.up = true;
  hoped.now_ms = context.clock.now();
  const failover::NodeNumber node =
      witness ? where_it_works(hosting, *witness, membership::derive(hoped, occasion).cluster) : 0;
  const std::string key = keys::run_quorum(rows.cluster_id());
  Record row = tx.read(key).value_or(Record{});
  row.remove(value::kDue);
  if (node != 0) {
    row.remove(value::kWitnessLost);
    rows.facts().witness.up = true;
    // The witness now has its vote again, so set its desired state to online.
    if (!witness->resource().wanted) want_witness(tx, rows.cluster_id(), witness->resource().id);
  } else if (witness && witness->resource().retry_ms != failover::kUnlimited) {
    row.set_big(value::kDue, static_cast<std::uint64_t>(hoped.now_ms) + std::max(witness->resource().retry_ms, 1U));
  }
  tx.write(key, row);
  if (node != 0) hosting.wait_on(witness->group.id, node);
}

// Begins the failback to each returning node that was resumed while it shut down.
void fail_back_to_resumed(MembershipRows& rows, Hosting& hosting, const membership::Derived& derived) {
  if (!derived.cluster.has_quorum) return;
  for (const membership::NodeFacts& node : derived.cluster.nodes) {
    if (!node.is_member || !(derived.quorum_regained || std::ranges::binary_search(derived.came, node.number)))
      continue;
    const std::string key = keys::run_node(rows.cluster_id(), node.number);
    Record row = rows.tx().read(key).value_or(Record{});
    const std::uint32_t type = row.number(power::kFailbackAtReturn);
    if (type == 0 || power::is_shutting_down(row)) continue;
    row.remove(power::kFailbackAtReturn);
    rows.tx().write(key, row);
    hosting.end_drain(node.number, static_cast<failover::DrainedGroups>(type));
  }
}

}  // namespace

membership::Derived reconcile(MembershipRows& rows, Context context, membership::Occasion occasion) {
  if (should_try_witness(rows, occasion)) try_witness(rows, context, occasion);
  Hosting hosting(rows.tx(), context, rows.cluster_id());
  return reconcile(rows, hosting, occasion);
}

membership::Derived reconcile(MembershipRows& rows, Hosting& hosting, membership::Occasion occasion) {
  rows.facts().now_ms = hosting.now_ms();
  membership::Derived derived = membership::derive(rows.facts(), occasion);
  rows.store(derived);
  isolate_hosts(rows.tx(), rows.cluster_id(), derived.lost);
  if (derived.quorum_lost) end_all_isolation(rows.tx(), rows.cluster_id());
  hosting.follow(derived);
  fail_back_to_resumed(rows, hosting, derived);
  if (!derived.came.empty() || !derived.gone.empty()) follow_lost_routes(rows.tx(), hosting, rows.cluster_id());
  return derived;
}

membership::Derived votes_are_changed(Transaction& tx, Context context, const std::string& cluster_id) {
  MembershipRows rows(tx, cluster_id);
  Hosting hosting(tx, context, cluster_id);
  membership::Derived derived = reconcile(rows, hosting, {OccasionKind::Decision});
  // Set the witness resource's desired state to online, unless a caller has stopped it. The resource keeps that state
  // after it ceases to be the witness.
  const std::string witness = witness_of(tx, cluster_id);
  const auto row = witness.empty() ? std::nullopt : tx.read(keys::run_resource(cluster_id, witness));
  if (row && !is_stopped_witness(*row)) {
    want_witness(tx, cluster_id, witness);
    hosting.put_on_agenda(row->text(value::kGroup));
  }
  return derived;
}

}  // namespace clus::model
