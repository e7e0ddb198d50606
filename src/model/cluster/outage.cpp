#include "model/cluster/outage.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "model/cluster/comebacks.hpp"
#include "model/hosting/reconcile.hpp"
#include "model/hosting/settle.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/node_power.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

using membership::NodeFacts;
using membership::Occasion;
using membership::Service;
using Numbers = std::vector<std::uint32_t>;

Status change_members(Context context, const std::string& cluster_id, const std::function<Status(MembershipRows&)>& change) {
  const Status changed = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = standing_cluster(tx, cluster_id); !cluster) return cluster.error();
    MembershipRows rows(tx, cluster_id);
    return change(rows);
  });
  return and_settle(changed, context, cluster_id);
}

bool is_left_to_setup_call(const NodeFacts& node) { return node.service == Service::Joining && node.due_ms == 0; }

Status end_service(MembershipRows& rows, const Numbers& numbers, Service service) {
  for (const std::uint32_t number : numbers) {
    NodeFacts* const node = rows.find(number);
    if (node == nullptr) return Error::NodeNotFound;
    if (node->service == service || is_left_to_setup_call(*node)) return Error::NodeAlreadyDown;
    node->service = service;
  }
  return numbers.empty() ? Error::NodeAlreadyDown : Error::None;
}

Status take_down(Context context, const std::string& cluster_id, const Numbers& numbers, Service service) {
  return change_members(context, cluster_id, [&](MembershipRows& rows) {
    const Status ended = end_service(rows, numbers, service);
    if (ended) reconcile(rows, context);
    return ended;
  });
}

// A start is committed even if the node has to wait. `start` returns that refusal as its value.
Status start_and_tell(Context context, const std::string& cluster_id, const std::function<Result<Status>(MembershipRows&)>& start) {
  Error refusal = Error::None;
  std::string why;
  const Status changed = change_members(context, cluster_id, [&](MembershipRows& rows) -> Status {
    const Result<Status> started = start(rows);
    if (!started) return started.error();
    refusal = started->error();
    why = cause::kept_for(refusal);
    return {};
  });
  return !changed || refusal == Error::None ? changed : cause::keep(refusal, why);
}

enum class StartMode { Plain, EndsQuarantine, Forced };

Status bring_up(Context context, const std::string& cluster_id, const Numbers& numbers, StartMode mode) {
  if (numbers.empty()) return Error::NodeAlreadyUp;
  const bool forces = mode == StartMode::Forced;
  return start_and_tell(context, cluster_id, [&](MembershipRows& rows) -> Result<Status> {
    for (const std::uint32_t number : numbers) {
      NodeFacts* const node = rows.find(number);
      if (node == nullptr) return Error::NodeNotFound;
      if (is_left_to_setup_call(*node))
        return cause::keep(Error::JoinInProgress, "AddClusterNode is still adding the node. Wait until it returns.");
      if (node->is_member && !forces) return Error::NodeAlreadyUp;
      if (const Status started = node->is_member ? Status() : rows.start(*node); !started) return started.error();
      if (mode == StartMode::EndsQuarantine) node->quarantined_until_ms = 0;
    }
    reconcile(rows, context, forces ? Occasion{Occasion::Kind::Force, numbers.front()} : Occasion{});
    const bool has_helped = std::ranges::any_of(numbers, [&](std::uint32_t number) { return rows.find(number)->is_member; });
    return has_helped ? Status() : Status(rows.refusal_of(*rows.find(numbers.front())));
  });
}

// Switches off the last members, as few as it takes to leave the others without a majority.
void lose_majority(membership::ClusterFacts& facts) {
  std::vector<std::size_t> members;
  for (std::size_t i = facts.nodes.size(); i-- > 0;)
    if (facts.nodes[i].is_member) members.push_back(i);
  const auto last_lost = std::ranges::partition_point(members, [&](std::size_t from) {
    membership::ClusterFacts rest = facts;
    for (std::size_t i = from; i < rest.nodes.size(); ++i) rest.nodes[i].is_member = false;
    return membership::members_decide(rest);
  });
  for (const std::size_t i : members)
    if (i >= *last_lost) facts.nodes[i].service = Service::Off;
}

bool is_running(const membership::ClusterFacts& facts) {
  return facts.has_quorum && std::ranges::any_of(facts.nodes, &NodeFacts::is_member);
}

}  // namespace

Status settle(Context context, const std::string& cluster_id, std::int64_t again_ms, const Rejoin& rejoin) {
  Comebacks comebacks(context, cluster_id, again_ms, rejoin);
  return settle_groups(context, cluster_id, [&](Transaction& tx, Millis until_ms) { return comebacks.apply_first(tx, until_ms); });
}

Status take_nodes_down(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return take_down(context, cluster_id, numbers, Service::Off);
}

Status shut_nodes_down(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return take_down(context, cluster_id, numbers, Service::Stopped);
}

Status bring_nodes_up(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return bring_up(context, cluster_id, numbers, StartMode::Plain);
}

Status release_nodes(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return bring_up(context, cluster_id, numbers, StartMode::EndsQuarantine);
}

Status force_nodes_up(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return bring_up(context, cluster_id, numbers, StartMode::Forced);
}

Status stop_nodes(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return change_members(context, cluster_id, [&](MembershipRows& rows) -> Status {
    for (const std::uint32_t number : numbers)
      if (const NodeFacts* node = rows.find(number); node && node->service == Service::Off) return Error::NodeAlreadyDown;
    if (const Status ended = end_service(rows, numbers, Service::Stopped); !ended) return ended;
    if (!membership::survives(rows.facts(), {Occasion::Kind::Decision}))
      return cause::keep(Error::InvalidState, "Without this node the cluster would lose its quorum. Start another node first.");
    reconcile(rows, context, {Occasion::Kind::Decision});
    return {};
  });
}

Status cut_quorum(Context context, const std::string& cluster_id) {
  return change_members(context, cluster_id, [&](MembershipRows& rows) -> Status {
    membership::ClusterFacts& facts = rows.facts();
    if (!is_running(facts)) return Error::NodeAlreadyDown;
    // Nodes that have waited may form the cluster again.
    for (membership::ClusterFacts next = facts; is_running(next); next = membership::derive(facts).cluster) {
      next.witness_votes = facts.witness_votes;
      for (std::size_t i = 0; i < facts.nodes.size(); ++i) next.nodes[i].vote = facts.nodes[i].vote;
      lose_majority(next);
      for (std::size_t i = 0; i < facts.nodes.size(); ++i) facts.nodes[i].service = next.nodes[i].service;
    }
    reconcile(rows, context);
    return {};
  });
}

namespace {

Status check_power_for_start(MembershipRows& rows, const NodeFacts& node) {
  const Record cluster = rows.tx().read(keys::cluster(rows.cluster_id())).value_or(Record{});
  const Record row = rows.tx().read(keys::run_node(rows.cluster_id(), node.number)).value_or(Record{});
  const bool is_off = node.service == Service::Off || time_in(row, power::kOffUntil) > rows.facts().now_ms;
  if (!is_off || cluster.number(value::kOfMachines) != 0) return {};
  return cause::keep(Error::RpcServerUnavailable, "A computer of the cluster is switched off. Switch it on with \"clusctl computer on\".");
}

Status start_all(Context context, const std::string& cluster_id, Occasion::Kind kind, bool is_by_administrator = false) {
  return start_and_tell(context, cluster_id, [&](MembershipRows& rows) -> Result<Status> {
    Error refusal = Error::NodeAlreadyUp;
    for (NodeFacts& node : rows.facts().nodes) {
      if (node.is_member || is_left_to_setup_call(node)) continue;
      const Status possible = is_by_administrator ? check_power_for_start(rows, node) : Status();
      if (const Status started = possible ? rows.start(node) : possible; !started) refusal = started.error();
    }
    const membership::Derived derived = reconcile(rows, context, rows.facts().has_quorum ? Occasion{} : Occasion{kind});
    const membership::ClusterFacts& now = derived.cluster;
    if (!derived.came.empty() || derived.quorum_regained) return Status();
    // That is a script's step after "clusnode recover".
    if (kind == Occasion::Kind::Force && now.has_site_votes && now.has_quorum) return Status();
    for (const NodeFacts& node : now.nodes)
      if (!node.is_member && node.service == Service::Started) return Status(rows.refusal_of(node));
    return refusal;
  });
}

}  // namespace

Status restore_quorum(Context context, const std::string& cluster_id) {
  return start_all(context, cluster_id, Occasion::Kind::Witness);
}

Status start_cluster(Context context, const std::string& cluster_id) { return start_all(context, cluster_id, Occasion::Kind::Witness, true); }

Status force_quorum(Context context, const std::string& cluster_id) { return start_all(context, cluster_id, Occasion::Kind::Force); }

Status split_nodes(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return change_members(context, cluster_id, [&](MembershipRows& rows) -> Status {
    if (is_real(rows.tx(), cluster_id))
      return cause::keep(Error::NotSupported, "A real cluster cannot be split by a command. Disconnect its machines.");
    if (rows.is_split())
      return cause::keep(Error::InvalidState, "The cluster is already split. Run \"clusctl cluster heal\" first.");
    for (const std::uint32_t number : numbers) {
      NodeFacts* const node = rows.find(number);
      if (node == nullptr) return Error::NodeNotFound;
      node->is_split_off = true;
    }
    if (numbers.empty() || std::ranges::all_of(rows.facts().nodes, &NodeFacts::is_split_off))
      return cause::keep(Error::InvalidParameter, "Each side of a split needs a node. Name some nodes, but not all.");
    reconcile(rows, context);
    return {};
  });
}

Status heal_split(Context context, const std::string& cluster_id) {
  return change_members(context, cluster_id, [&](MembershipRows& rows) -> Status {
    if (!rows.is_split()) return cause::keep(Error::InvalidState, "The cluster is not split.");
    rows.heal();
    reconcile(rows, context);
    return {};
  });
}

}  // namespace clus::model
