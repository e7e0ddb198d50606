#include "failover/commands.hpp"

#include <algorithm>

#include "base/contains.hpp"
#include "base/result.hpp"
#include "failover/candidates.hpp"
#include "failover/links.hpp"
#include "failover/needs.hpp"
#include "failover/running.hpp"
#include "failover/subnets.hpp"

namespace clus::failover {
namespace {

// Returns why the group cannot move to `node`, or None. The checks follow MS-CMRP 3.1.4.2.53, and 3.1.4.2.50 for
// affinity rules. The check of network links is our own.
Error objection(const Group& group, const World& world, NodeNumber node, bool ignores_rules) {
  if (!world.find(node)) return Error::NodeNotFound;
  if (!world.is_up(node)) return Error::HostNodeNotAvailable;
  if (!world.takes_groups(node)) return Error::SharingPaused;
  if (!can_host(group, node)) return Error::HostNodeNotGroupOwner;
  if (is_worse_linked(group, world, node)) return Error::NodeCannotHost;
  const bool barred = !ignores_rules && world.rank && world.rank(group, {node}).empty();
  return barred ? Error::NodeCannotHost : Error::None;
}

Result<NodeNumber> best_node(const Group& group, const World& world, bool ignores_rules, NodeNumber but) {
  const auto nodes = ignores_rules ? candidates_without_rules(group, world, but) : candidates(group, world, but);
  if (nodes.empty()) return Error::HostNodeNotAvailable;
  return nodes.front();
}

Result<NodeNumber> destination(const Group& group, const World& world, const Destination& to, NodeNumber but) {
  if (to.node == 0) return best_node(group, world, to.ignores_rules, but);
  if (to.node == group.place.owner() && to.node == but) return to.node;
  if (const Error error = objection(group, world, to.node, to.ignores_rules); error != Error::None) return error;
  return to.node;
}

// Sets a resource's desired state, and its PersistentState if `lasts`. A failed resource is terminated and reset.
void want(Running& running, Group& group, std::size_t at, bool wanted, bool lasts) {
  Resource& resource = group.resources[at];
  resource.wanted = wanted;
  if (lasts) resource.persistent_state = wanted ? kStarted : kStopped;
  if (resource.state == ResourceState::Failed) running.terminate(at);
}

void want_all(Group& group, const World& world, bool wanted) {
  Running running(group, world);
  group.persistent_state = wanted ? kStarted : kStopped;
  for (std::size_t i = 0; i < group.resources.size(); ++i)
    if (wanted || !group.resources[i].is_witness) want(running, group, i, wanted, true);
}

bool lock_at_or_below(const Group& group, std::size_t resource) {
  if (!has_lock(group)) return false;
  const std::set<std::size_t> needed = with_needs(group, resource);
  return std::any_of(needed.begin(), needed.end(), [&](std::size_t i) { return group.resources[i].is_locked; });
}

bool lock_at_or_above(const Group& group, std::size_t resource) {
  for (std::size_t i = 0; i < group.resources.size(); ++i)
    if (group.resources[i].is_locked && with_needs(group, i).contains(resource)) return true;
  return false;
}

// Returns for each resource whether it is `resource` or one of its direct or indirect dependents.
std::vector<bool> with_dependents(const Group& group, std::size_t resource) {
  std::vector<bool> found(group.resources.size(), false);
  found[resource] = true;
  for (const std::size_t i : in_order_of_needs(group))
    for (const auto& part : group.resources[i].needs)
      for (const std::size_t provider : part) found[i] = found[i] || found[provider];
  return found;
}

// Returns for each resource whether it can never start, because it or an indispensable provider lacks a dependency that
// its type requires.
std::vector<bool> lacks_dependency(const Group& group) {
  std::vector<bool> lacks(group.resources.size(), false);
  if (std::ranges::none_of(group.resources, &Resource::lacks_required)) return lacks;
  const auto is_lost = [&](const auto& any_of) {
    return std::ranges::all_of(any_of, [&](std::size_t provider) { return lacks[provider]; });
  };
  for (const std::size_t i : in_order_of_needs(group))
    lacks[i] = group.resources[i].lacks_required || std::ranges::any_of(group.resources[i].needs, is_lost);
  return lacks;
}

bool is_going_offline(const Resource& resource) { return resource.state == ResourceState::OfflinePending; }

// Returns whether the resource can start: `node` is a possible owner, or the group is inactive and can move elsewhere.
bool can_start(const Group& group, std::size_t resource, NodeNumber node, const World& world) {
  if (can_run_on(group.resources[resource], node)) return true;
  return !is_active(group) && !candidates(group, world).empty();
}

// Returns the best node to move the group to, so that `resource`, one alternative of an "or" dependency, can start.
Result<NodeNumber> node_for_alternative(const Group& group, std::size_t resource, const World& world,
                                        const Wish& wish) {
  if (is_active(group) && !wish.best_node) return Error::NodeCannotHost;
  for (const NodeNumber node : wish.ignores_rules ? candidates_without_rules(group, world) : candidates(group, world))
    if (!on_standby(group, node)[resource]) return node;
  return Error::NodeCannotHost;
}

}  // namespace

// Brings a group online, as in MS-CMRP 3.1.4.2.50. The error for a moving group comes from its text in winerror.h.
// Microsoft's page on OnlineClusterGroup allows failing for an unsuitable node.
Error start(Group& group, const World& world, const Destination& to) {
  Place& place = group.place;
  if (place.is_moving()) return Error::GroupMoving;
  if (has_lock(group) && !to.ignores_locks) return Error::ResourceLocked;
  if (std::any_of(group.resources.begin(), group.resources.end(), is_going_offline)) return Error::InvalidState;
  if (to.node != 0 || to.best || !world.is_up(place.owner())) {
    const auto node = destination(group, world, to, 0);
    if (!node) return node.error();
    if (*node != place.owner()) {
      if (group.locked && !to.ignores_locks && world.is_up(place.owner())) return Error::ResourceLocked;
      if (to.node != 0)
        place.send(*node, false);
      else
        place.move(*node, MoveReason::Command);
    }
  } else if (!world.takes_groups(place.owner())) {
    return Error::SharingPaused;
  }
  place.release();
  if (to.ignores_rules) place.exempt();
  want_all(group, world, true);
  return Error::None;
}

void stop(Group& group, const World& world) { want_all(group, world, false); }

void terminate(Group& group, const World& world) {
  stop(group, world);
  Running running(group, world);
  const std::vector<std::size_t> order = in_order_of_needs(group);
  for (auto i = order.rbegin(); i != order.rend(); ++i)
    if (!group.resources[*i].is_stuck) running.terminate(*i);
}

// Begins to move a group, as in MS-CMRP 3.1.4.2.52 and 3.1.4.2.131. The error for a moving group comes from its text in
// winerror.h. The effect of LockedFromMoving is inferred from its name.
Error move(Group& group, const World& world, const Destination& to) {
  Place& place = group.place;
  if (place.is_moving()) return Error::GroupMoving;
  const auto node = destination(group, world, to, place.owner());
  if (!node) return node.error();
  if (*node == place.owner()) return Error::None;
  if (group.locked && !to.ignores_locks) return Error::ResourceLocked;
  const bool is_held = has_lock(group) && !to.ignores_locks;
  if (is_held && !to.queues) return Error::ResourceLocked;
  const bool waits = is_held || has_pending(group);
  if (waits && !to.queues) return Error::InvalidState;
  place.send(*node, to.returns, to.is_live ? MoveReason::Migration : MoveReason::Command);
  if (waits) place.queue();
  if (to.to_persistent) want_what_persists(group);
  if (to.ignores_rules) place.exempt();
  if (is_stuck(group)) Running(group, world).retry_stuck();
  return Error::None;
}

// Cancels a move, as in MS-CMRP 3.1.4.2.133.
Error cancel(Group& group) {
  if (!group.place.is_moving()) return Error::InvalidState;
  group.place.give_up();
  want_what_persists(group);
  return Error::None;
}

// Brings a resource online, as in MS-CMRP 3.1.4.2.18, with the possible owners of 3.1.4.2.25. A start without the
// resource's network or a required provider is rejected, because it could only fail.
Error start(Group& group, std::size_t resource, const World& world, const Wish& wish) {
  Place& place = group.place;
  if (is_going_offline(group.resources[resource])) return Error::InvalidState;
  if (lacks_dependency(group)[resource]) return Error::DependencyNotFound;
  if (!wish.ignores_locks && lock_at_or_below(group, resource)) return Error::ResourceLocked;
  NodeNumber node = place.owner();
  const bool is_online = group.resources[resource].state == ResourceState::Online;
  if (wish.best_node || !world.is_up(node)) {
    const auto best = best_node(group, world, wish.ignores_rules, 0);
    if (!best) return best.error();
    node = *best;
  } else if (!may_start_on(group.resources[resource], world, node) && !is_online) {
    return Error::SharingPaused;
  }
  if (!place.is_moving() && awaits_other_owner(group, resource, node)) {
    const auto other = node_for_alternative(group, resource, world, wish);
    if (!other) return other.error();
    node = *other;
  }
  const NodeNumber there = node == place.owner() && place.is_moving() ? place.target() : node;
  if (!can_start(group, resource, there, world) || awaits_other_owner(group, resource, there))
    return Error::NodeCannotHost;
  // Reject a resource that lacks its network on that node. A disk of another site is accepted, and starts when its
  // group moves there.
  if (on_standby(group, there)[resource] && group.resources[resource].other_sites.empty()) return kNetworkNotAvailable;
  if (node != place.owner()) {
    const bool is_locked = group.locked || has_lock(group);
    if (is_locked && !wish.ignores_locks && world.is_up(place.owner())) return Error::ResourceLocked;
    place.move(node, MoveReason::Start);
  }
  place.release();
  if (wish.ignores_rules) place.exempt();
  Running running(group, world);
  for (const std::size_t each : with_needs(group, resource)) want(running, group, each, true, wish.lasts);
  return Error::None;
}

// Takes a resource offline, as in MS-CMRP 3.1.4.2.19.
Error stop(Group& group, std::size_t resource, const World& world, const Wish& wish) {
  if (is_pending(group.resources[resource].state)) return Error::InvalidState;
  if (!wish.ignores_locks && lock_at_or_above(group, resource)) return Error::ResourceLocked;
  Running running(group, world);
  want(running, group, resource, false, wish.lasts);
  std::vector<std::size_t> ended;
  std::vector<bool> wanted(group.resources.size(), false);
  const std::vector<bool> needs_it = with_dependents(group, resource);
  const std::vector<bool> standby = on_standby(group);
  for (const std::size_t i : in_order_of_needs(group)) {
    Resource& each = group.resources[i];
    const bool served = has_what_it_needs(each, wanted);
    if (each.wanted && !each.is_witness && !served && needs_it[i]) want(running, group, i, false, wish.lasts);
    wanted[i] = each.wanted && served && !standby[i];
    if (wish.terminates && (i == resource || (!served && needs_it[i]))) ended.push_back(i);
  }
  for (auto i = ended.rbegin(); i != ended.rend(); ++i)
    if (!group.resources[*i].is_stuck) running.terminate(*i);
  return Error::None;
}

// Restarts a resource: stops it, and returns it to its PersistentState (MS-CMRP 3.1.4.2.142). Returns the errors of a
// stop or a start.
Error restart(Group& group, std::size_t resource, const World& world) {
  if (is_pending(group.resources[resource].state)) return Error::InvalidState;
  if (!persists(group, group.resources[resource])) return stop(group, resource, world, Wish{.lasts = false});
  if (group.resources[resource].state != ResourceState::Online)
    return start(group, resource, world, Wish{.lasts = false});
  if (!may_start_on(group.resources[resource], world, group.place.owner())) return Error::SharingPaused;
  if (lock_at_or_above(group, resource)) return Error::ResourceLocked;
  group.resources[resource].restarting = true;
  std::vector<bool> runs_on(group.resources.size(), false);  // the resources that the restart does not stop
  const std::vector<bool> needs_it = with_dependents(group, resource);
  for (const std::size_t i : in_order_of_needs(group)) {
    Resource& each = group.resources[i];
    const bool is_stopped = i == resource || (needs_it[i] && !has_what_it_needs(each, runs_on));
    if (is_stopped && !persists(group, each)) each.wanted = false;
    runs_on[i] = !is_stopped && each.state == ResourceState::Online;
  }
  return Error::None;
}

// Fails a resource at a caller's request, as in MS-CMRP 3.1.4.2.17.
Error fail(Group& group, std::size_t resource, Error status, const World& world) {
  const ResourceState state = group.resources[resource].state;
  if (!is_active(state)) return Error::InvalidState;
  if (state == ResourceState::OfflinePending)
    Running(group, world).terminate(resource);  // just finish the stop; do not restart or fail over
  else
    Running(group, world).fail(resource, status);
  return Error::None;
}

Error outcome(const Group& group, const World& world) {
  const auto any = [&](auto&& is) { return std::any_of(group.resources.begin(), group.resources.end(), is); };
  if (is_under_way(group)) return Error::IoPending;
  if (any([](const Resource& each) { return each.wanted && each.state == ResourceState::Failed; }) || any(stays_failed))
    return Error::ResourceFailed;
  if (any([](const Resource& each) { return each.wanted && each.lacks_required; })) return Error::DependencyNotFound;
  const std::vector<bool> standby = on_standby(group);
  bool waits = false;
  for (std::size_t i = 0; i < standby.size(); ++i)
    waits = waits || (group.resources[i].wanted && !standby[i] && group.resources[i].state != ResourceState::Online);
  if (!waits) return Error::None;
  return suits(group, world, group.place.owner()) ? Error::IoPending : Error::NodeCannotHost;
}

Error outcome_of_start(const Group& group, const World& world) {
  const Error result = outcome(group, world);
  const auto never_starts = [](const Resource& each) { return each.wanted && each.lacks_required; };
  return result == Error::IoPending && std::ranges::any_of(group.resources, never_starts) ? Error::DependencyNotFound
                                                                                          : result;
}

Error outcome_of_start(const Group& group, std::size_t resource, const World& world) {
  const Resource& it = group.resources[resource];
  const bool waits = it.state == ResourceState::Offline && !is_under_way(group);
  if (waits && !suits(group, world, group.place.owner())) return Error::NodeCannotHost;
  if (waits && contains(it.other_sites, group.place.owner())) return kDiskNotConnected;
  if (it.state == ResourceState::Failed) return Error::ResourceFailed;
  for (const std::size_t each : with_needs(group, resource))
    if (it.state == ResourceState::Offline && group.resources[each].state == ResourceState::Failed)
      return Error::ProviderFailed;
  return it.state == ResourceState::Online && !it.restarting ? Error::None : Error::IoPending;
}

Error outcome_of_stop(const Group& group, std::size_t resource) {
  const Resource& it = group.resources[resource];
  if (it.state == ResourceState::Offline) return Error::None;
  if (it.order.is_open()) return Error::IoPending;
  return it.state == ResourceState::Failed || (is_stuck(group) && !is_under_way(group)) ? Error::ResourceFailed
                                                                                        : Error::IoPending;
}

}  // namespace clus::failover
