#include "model/groups/move_outcomes.hpp"

#include "failover/candidates.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
#include "model/groups/drain.hpp"
#include "model/hosting/journal.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {
namespace {

// Explains why a group is still on the node that it should have left. `settling` has the error, if any, that keeps the
// group from reaching a stable state.
Prospect why_it_stays(const failover::Group& group, const failover::World& world, const Prospect& settling) {
  const failover::NodeNumber owner = group.place.owner();
  const std::string stays = "Group " + in_quotes(group.name) + " stays on " + name_of_node(world, owner) + ". ";
  if (settling.outcome != Error::None) return {settling.outcome, stays + settling.why};
  if (group.failed_migration.status != Error::None)
    return {group.failed_migration.status, stays + describe_migration(group.failed_migration, world)};
  for (const failover::Resource& each : group.resources)
    if (each.is_locked) return {Error::ResourceLocked, stays + why_locked(each)};
  if (group.locked) return {Error::ResourceLocked, stays + "It is locked. Set its LockedFromMoving to 0."};
  if (group.place.memory().was_locked_in_drain)
    return {Error::ResourceLocked, stays + "It was locked when the node was drained. Drain the node again."};
  if (failover::candidates(group, world, owner).empty())
    return {Error::HostNodeNotAvailable, stays + why_not_on(group, world, 0)};
  return {Error::HostNodeNotAvailable,
          stays + "Its move was cancelled, or the target node did not accept it. Move it again."};
}

// Returns the error of a moved group that should be online on its new node but failed to start, or else success.
Prospect failure_on_arrival(Prospects& prospects, const failover::Group& group, const failover::World& world) {
  if (failover::group_state(group) == GroupState::Online) return {};
  const Prospect start = prospects.of_what_is_wanted(group, std::nullopt);
  if (start.outcome != Error::ResourceFailed && start.outcome != Error::ProviderFailed &&
      start.outcome != Error::NodeCannotHost)
    return {};
  return {start.outcome, "Group " + in_quotes(group.name) + " has moved to " +
                             name_of_node(world, group.place.owner()) + ", but is not online. " + start.why};
}

Prospect verdict_on_groups(Transaction& tx, Context context, const std::string& cluster_id, failover::NodeNumber node,
                           const Rows& rows) {
  Hosting hosting(tx, context, cluster_id);
  Prospects prospects(tx, cluster_id, hosting);
  Prospect of_stay, of_arrival;
  for (const auto& [key, row] : rows) {
    const auto group = hosting.load(key.substr(key.rfind('/') + 1));
    if (!group) continue;
    Prospect settling = prospects.of(*group, std::nullopt, Goal::Settled);
    if (settling.outcome == Error::IoPending) return settling;
    const bool stays = group->place.owner() == node;
    if (Prospect& first = stays ? of_stay : of_arrival; first.outcome == Error::None)
      first = stays ? why_it_stays(*group, hosting.world(), settling)
                    : failure_on_arrival(prospects, *group, hosting.world());
  }
  return of_stay.outcome != Error::None ? of_stay : of_arrival;
}

}  // namespace

Result<Prospect> outcome_of_move(Context context, const std::string& cluster_id, const std::string& group_id,
                                 const Departure& departure) {
  context.only_looks = true;
  return look<Prospect>(context, cluster_id, [&](Transaction& tx) -> Result<Prospect> {
    Hosting hosting(tx, context, cluster_id);
    const auto group = hosting.load(group_id);
    if (!group) return refusal::kGroupGone;
    Prospect settling = Prospects(tx, cluster_id, hosting).of(*group, std::nullopt, Goal::Settled);
    if (settling.outcome == Error::IoPending) return settling;
    if (departure.from == 0 || group->place.owner() != departure.from) return Prospect{};
    const failover::Move& last = group->last_move;
    if (last == departure.last_move) return why_it_stays(*group, hosting.world(), settling);
    return Prospect{last.culprit.empty() ? Error::HostNodeNotAvailable : Error::ResourceFailed,
                    "The group is back on its previous node. " + describe_move(*group, last, hosting.world())};
  });
}

Prospect verdict_on_drain(Transaction& tx, Context context, const std::string& cluster_id, failover::NodeNumber node) {
  context.only_looks = true;
  if (tx.read(keys::run_node(cluster_id, node)).value_or(Record{}).number(value::kDrained) == 0)
    return Prospect{Error::NodeNotPaused, "The node has not been drained, or it has been resumed since."};
  if (is_draining(tx, cluster_id, node)) return Prospect{Error::IoPending};
  Rows drained = groups_drained_from(tx, cluster_id, node);
  std::erase_if(drained, [](const auto& group) { return read_place(group.second).memory().has_survived_drain; });
  return verdict_on_groups(tx, context, cluster_id, node, drained);
}

Result<Prospect> outcome_of_drain(Context context, const std::string& cluster_id, failover::NodeNumber node) {
  context.only_looks = true;
  return look<Prospect>(context, cluster_id, [&](Transaction& tx) -> Result<Prospect> {
    Prospect verdict = verdict_on_drain(tx, context, cluster_id, node);
    if (verdict.outcome != Error::None) return verdict;
    // The caller expects an empty node, so also check for groups that arrived after the drain.
    return verdict_on_groups(tx, context, cluster_id, node, groups_of_node(tx, cluster_id, node));
  });
}

}  // namespace clus::model
