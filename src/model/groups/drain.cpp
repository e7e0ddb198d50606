#include "model/groups/drain.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/settle.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/nodes/node_power.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/storage_spaces.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

Status may_take_drained(const failover::World& world, std::uint32_t from, failover::NodeNumber target) {
  if (target == 0) return {};
  if (!world.find(target)) return Error::NodeNotFound;
  if (target == from) return Error::InvalidTargetHandle;
  return world.takes_groups(target) ? Error::None : Error::HostNodeNotAvailable;
}

bool has_other_taker(const failover::World& world, std::uint32_t node) {
  return std::any_of(world.nodes.begin(), world.nodes.end(),
                     [&](const failover::Node& each) { return each.number != node && world.takes_groups(each.number); });
}

Status settled(Context context, const std::string& cluster_id, std::uint32_t number) {
  (void)settle_groups(context, cluster_id);
  return inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    return is_draining(tx, cluster_id, number) ? Error::IoPending : Error::None;
  });
}

}  // namespace

bool is_draining(Transaction& tx, const std::string& cluster_id, std::uint32_t number) {
  if (Backlog(tx, cluster_id).has_drain_of(number)) return true;
  // A shutdown also drains groups that still count as drained from another node.
  const bool shuts_down = power::is_shutting_down(tx.read(keys::run_node(cluster_id, number)).value_or(Record{}));
  const auto groups = shuts_down ? groups_of_node(tx, cluster_id, number) : groups_drained_from(tx, cluster_id, number);
  return std::any_of(groups.begin(), groups.end(), [&](const auto& group) {
    const failover::Place place = read_place(group.second);
    return place.owner() == number && place.is_moving();
  });
}

// Sources of the refusals: MS-CMRP 3.1.4.2.70, 125 and 126.
Status pause_node(Context context, const std::string& cluster_id, std::uint32_t number, const Drain& drain) {
  const Status paused = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    const std::string key = keys::run_node(cluster_id, number);
    auto row = tx.read(key);
    if (!row) return Error::NodeNotFound;
    if (state_of(*row) != NodeState::Up) return Error::NodeDown;
    Hosting hosting(tx, context, cluster_id);
    if (drain.wanted || drain.target != 0) {
      const failover::World& world = hosting.world();
      if (const Status may = may_take_drained(world, number, drain.target); !may) return may;
      if (drain.wanted && is_draining(tx, cluster_id, number)) return Error::DrainInProgress;
      if (drain.wanted && !has_other_taker(world, number))
        return cause::keep(Error::NodeDown, "No other node can take the roles. A drain needs one that is up and not paused.");
    }
    if (drain.wanted) {
      if (const Status healthy = require_healthy_spaces(tx, cluster_id); !healthy) return healthy;
    }
    const Record before = *row;
    row->set_number(value::kPaused, 1);
    row->remove(power::kFailbackAtReturn);
    if (drain.wanted) {
      row->remove(value::kDrainTarget);
      row->set_number(value::kDrained, 1);
    }
    if (drain.target != 0) row->set_number(value::kDrainTarget, drain.target);
    if (!(*row == before)) tx.write(key, *row);
    if (drain.wanted) hosting.drain(number, drain.target == 0 ? failover::kAnyNode : drain.target, drain.forced);
    return {};
  });
  return paused && drain.wanted ? left_in_doubt(settled(context, cluster_id, number).error()) : paused;
}

// Source of the refusals: MS-CMRP 3.1.4.2.127.
Status resume_node(Context context, const std::string& cluster_id, std::uint32_t number, DrainedGroups groups) {
  const Status resumed = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    const std::string key = keys::run_node(cluster_id, number);
    auto row = tx.read(key);
    if (!row) return Error::NodeNotFound;
    if (state_of(*row) != NodeState::Up) return Error::NodeDown;
    if (row->number(value::kPaused) == 0) return Error::NodeNotPaused;
    row->set_number(value::kPaused, 0);
    row->remove(value::kDrainTarget);
    row->remove(value::kDrained);
    const bool shuts_down = power::is_shutting_down(*row);
    if (shuts_down) put_number(*row, power::kFailbackAtReturn, static_cast<std::uint32_t>(groups));
    tx.write(key, *row);
    if (shuts_down) return {};   // the drain of the shutdown goes on
    Hosting hosting(tx, context, cluster_id);
    hosting.end_drain(number, groups);
    hosting.nodes_have_come({number});
    return {};
  });
  return and_settle(resumed, context, cluster_id);
}

}  // namespace clus::model
