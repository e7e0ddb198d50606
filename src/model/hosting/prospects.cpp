#include "model/hosting/prospects.hpp"

#include <algorithm>
#include <utility>

#include "failover/candidates.hpp"
#include "failover/needs.hpp"
#include "failover/running.hpp"
#include "failover/subnets.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/journal.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/resources/real_rows.hpp"

namespace clus::model {
namespace {

constexpr int kLongestChain = 32;  // how many levels of group dependencies are followed; deeper ones count as pending

Prospect goes_on(std::string why) { return {Error::IoPending, std::move(why)}; }
bool is_hopeless(const Prospect& prospect) {
  return prospect.outcome != Error::None && prospect.outcome != Error::IoPending;
}

// Converts the prediction for a provider's start into one for its dependent. `link`, a sentence that names the
// dependency, is put before the explanation.
Prospect through(const std::string& link, const Prospect& provider) {
  const Error outcome = provider.outcome == Error::ResourceFailed ? Error::ProviderFailed : provider.outcome;
  return {outcome, provider.why.empty() ? link : link + " " + provider.why};
}

// Returns for each resource the index of the resource that blocks its start, if any: itself if `is_obstacle` holds for
// it, or else a provider that it cannot do without.
template <class IsObstacle>
std::vector<Part> culprits(const failover::Group& group, IsObstacle&& is_obstacle) {
  std::vector<Part> found(group.resources.size());
  const std::vector<bool> standby = failover::on_standby(group);
  const auto is_kept = [&](std::size_t i) { return found[i].has_value(); };
  for (const std::size_t i : failover::in_order_of_needs(group)) {
    const failover::Resource& each = group.resources[i];
    if (each.state == ResourceState::Online) continue;
    for (const auto& any_of : each.needs) {
      if (any_of.empty() || !std::all_of(any_of.begin(), any_of.end(), is_kept)) continue;
      const auto local = std::find_if(any_of.begin(), any_of.end(), [&](std::size_t at) { return !standby[at]; });
      found[i] = found[local == any_of.end() ? any_of.front() : *local];
    }
    if (is_obstacle(each)) found[i] = i;
  }
  return found;
}

// Returns the resources that a wait for Online depends on: the one in `part`, or else the group's top-level resources.
std::vector<std::size_t> decisive(const failover::Group& group, Part part) {
  return part ? std::vector{*part} : failover::top_level(group);
}

const char* words_of_task(failover::Task task) {
  if (task == failover::Task::Start) return " is coming online on ";
  return task == failover::Task::Stop ? " is going offline on " : " is being terminated on ";
}

}  // namespace

Prospects::Prospects(Transaction& tx, const std::string& cluster_id, Hosting& hosting)
    : tx_(tx),
      cluster_id_(cluster_id),
      hosting_(hosting),
      world_(hosting.world()),
      graph_(tx, cluster_id),
      affinities_(tx, cluster_id) {}

Prospect Prospects::of(const failover::Group& group, Part part, Goal goal) {
  if (is_due(group.id)) return goes_on({});
  if (goal == Goal::Online) return of_start(group, part);
  return goal == Goal::Offline ? of_stop(group, part) : of_settling(group);
}

Prospect Prospects::of_what_is_wanted(const failover::Group& group, Part part) {
  for (std::size_t i = 0; !part && i < group.resources.size(); ++i)
    if (group.resources[i].wanted && group.resources[i].lacks_required) return of(group, i, Goal::Online);
  const std::vector<bool> standby = failover::on_standby(group);
  for (std::size_t i = 0; i < group.resources.size(); ++i) {
    const failover::Resource& each = group.resources[i];
    if (!part && standby[i]) continue;
    if ((part && i != *part) || each.state == (each.wanted ? ResourceState::Online : ResourceState::Offline)) continue;
    return of(group, i, each.wanted ? Goal::Online : Goal::Offline);
  }
  return {};
}

// Returns whether the group's stored state may be outdated, because a timer is due or events are still queued.
bool Prospects::is_due(const std::string& group_id) {
  const std::string entry = tx_.read(keys::run_group(cluster_id_, group_id)).value_or(Record{}).text(value::kAgenda);
  return (!entry.empty() && keys::agenda_time(entry) <= world_.now_ms) || !Backlog(tx_, cluster_id_).empty();
}

// Returns IoPending with a description if an operation, restart or move is in progress in the group. A wait must then
// continue, because a failover could still help any resource. A start without a deadline is described first.
std::optional<Prospect> Prospects::activity(const failover::Group& group) {
  const std::string owner = name_of_node(world_, group.place.owner());
  const std::string moving =
      group.place.is_moving() ? "Group " + in_quotes(group.name) + " is leaving " + owner + "." : std::string();
  for (const failover::Resource& each : group.resources) {
    if (!each.order.is_open() || each.order.deadline_ms != 0) continue;
    const std::string why = wait_in(tx_.read(keys::run_resource(cluster_id_, each.id)).value_or(Record{}));
    return goes_on((moving.empty() ? moving : moving + " ") + describe_wait(each, why, world_));
  }
  for (const failover::Resource& each : group.resources) {
    std::string doing;
    if (each.state == ResourceState::Failed && (each.order.is_open() || restarts_soon(each, world_.now_ms)))
      doing = why_failed(each, world_);
    else if (each.order.is_open())
      doing = "Resource " + in_quotes(each.name) + words_of_task(each.order.task) + owner + ".";
    if (!doing.empty()) return goes_on(moving.empty() ? doing : moving + " " + doing);
  }
  if (moving.empty()) return std::nullopt;
  for (const failover::Resource& each : group.resources)
    if (each.is_locked && group.place.is_queued()) return goes_on(moving + " " + why_locked(each));
  return goes_on(moving);
}

Prospect Prospects::of_settling(const failover::Group& group) {
  if (auto active = activity(group)) return *std::move(active);
  for (const failover::Resource& each : group.resources)
    if (each.is_stuck) return {Error::ResourceFailed, why_failed(each, world_)};
  return {};
}

Prospect Prospects::of_stop(const failover::Group& group, Part part) {
  const failover::Resource* left = nullptr;
  for (std::size_t i = 0; i < group.resources.size(); ++i) {
    const failover::Resource& each = group.resources[i];
    const bool counts = part ? i == *part : !each.is_witness;
    if (counts && each.state != ResourceState::Offline && (!left || each.state == ResourceState::Failed)) left = &each;
  }
  if (!left) return {};
  if (auto active = activity(group)) return *std::move(active);
  if (left->state == ResourceState::Failed) return {Error::ResourceFailed, why_failed(*left, world_)};
  if (!left->wanted && failover::is_stuck(group)) return of_settling(group);
  if (!left->wanted) return goes_on({});
  return {Error::ResourceOnline, "Resource " + in_quotes(left->name) + " is set to be online on " +
                                     name_of_node(world_, group.place.owner()) + ". Take it offline."};
}

Prospect Prospects::of_start(const failover::Group& group, Part part) {
  const auto& all = group.resources;
  const bool is_online = part ? all[*part].state == ResourceState::Online && !all[*part].restarting
                              : all.empty() || failover::group_state(group) == GroupState::Online;
  if (is_online && !group.place.is_moving()) return {};
  const std::vector<std::size_t> asked = decisive(group, part);
  const auto lacks = culprits(group, [](const failover::Resource& each) { return each.lacks_required; });
  for (const std::size_t i : asked)
    if (lacks[i]) return {Error::DependencyNotFound, why_lacking(group, *lacks[i])};
  if (auto active = activity(group)) return *std::move(active);
  if (!part)
    for (const failover::Resource& each : all)
      if (each.state == ResourceState::Failed) return {Error::ResourceFailed, why_failed(each, world_)};
  const std::vector<bool> standby = failover::on_standby(group);
  const auto kept = culprits(group, [&](const failover::Resource& each) {
    if (standby[static_cast<std::size_t>(&each - all.data())]) return true;
    return each.lacks_required || !each.wanted || each.state == ResourceState::Failed ||
           !failover::can_run_on(each, group.place.owner());
  });
  for (const std::size_t i : asked) {
    if (!kept[i]) continue;
    const Prospect root = of_offline_resource(group, *kept[i]);
    return *kept[i] == i ? root : through(describe_need(all[i], all[*kept[i]]), root);
  }
  for (const std::size_t i : asked)
    if (all[i].state != ResourceState::Online) return of_offline_resource(group, i);
  // The resource is online but restarting, and waits for its dependents to stop. That fails only if one cannot be
  // terminated.
  return failover::is_stuck(group) ? of_settling(group) : goes_on({});
}

// Predicts whether an offline or failed resource will come online, in a group with no operation in progress.
Prospect Prospects::of_offline_resource(const failover::Group& group, std::size_t resource) {
  const failover::Resource& it = group.resources[resource];
  if (it.state == ResourceState::Failed) return {Error::ResourceFailed, why_failed(it, world_)};
  if (it.lacks_required) return {Error::DependencyNotFound, why_lacking(group, resource)};
  if (failover::awaits_other_owner(group, resource, group.place.owner()))
    return {Error::NodeCannotHost, why_on_standby(group, resource, world_)};
  if (failover::on_standby(group)[resource])
    return {it.other_sites.empty() ? failover::kNetworkNotAvailable : failover::kDiskNotConnected,
            why_on_standby(group, resource, world_)};
  if (!it.wanted)
    return {Error::ResourceNotOnline, "Resource " + in_quotes(it.name) + " of group " + in_quotes(group.name) +
                                          " is offline on " + name_of_node(world_, group.place.owner()) +
                                          ", because it was not requested online. Bring it online."};
  if (group.place.memory().held)
    return {Error::ResourceNotOnline, "Group " + in_quotes(group.name) +
                                          " has lost its node, and with Priority 0 it does not start by itself on " +
                                          name_of_node(world_, group.place.owner()) + ". Bring it online."};
  const std::optional<Prospect> place = bar_of_place(group, it);
  if (place && is_hopeless(*place)) return *place;
  const std::optional<Prospect> providers = bar_of_providers(group);
  if (providers && (is_hopeless(*providers) || !place)) return *providers;
  return place.value_or(goes_on({}));
}

// Returns why the resource cannot start on its group's owner, if anything. Mirrors the checks of failover::Running.
std::optional<Prospect> Prospects::bar_of_place(const failover::Group& group, const failover::Resource& resource) {
  const failover::NodeNumber owner = group.place.owner();
  const bool stays = group.place.state() == failover::Place::State::Staying;
  const bool is_offline = failover::is_offline(group);
  Error bar = Error::None;
  if (!world_.is_up(owner))
    bar = Error::HostNodeNotAvailable;
  else if (!stays && !failover::may_start_on(resource, world_, owner))
    bar = Error::SharingPaused;
  else if (!failover::can_run_on(resource, owner) || (is_offline && !failover::is_allowed(group, world_, owner)) ||
           (is_offline && group.place.memory().away && !failover::can_host(group, owner)))
    bar = Error::NodeCannotHost;
  if (bar == Error::None) return std::nullopt;
  if (auto hope = hope_for_place(group)) return hope;
  return Prospect{bar, why_not_on(group, world_, is_offline ? 0 : owner)};
}

// Returns IoPending if a group that cannot start may soon get a node: a possible owner is joining, or a group that
// shares an affinity rule or anti-affinity class with it is changing.
std::optional<Prospect> Prospects::hope_for_place(const failover::Group& group) {
  const std::string waits = "Group " + in_quotes(group.name) + " waits for ";
  for (const failover::Node& node : world_.nodes) {
    if (node.up || !failover::can_host(group, node.number)) continue;
    const auto row = tx_.read(keys::run_node(cluster_id_, node.number));
    if (row && (state_of(*row) == NodeState::Joining || row->big(value::kDue) != 0))
      return goes_on(waits + node.name + " to join.");
  }
  for (const std::string& id : affinities_.related_to(group.id)) {
    const auto other = hosting_.load(id);
    if (other && (is_due(id) || activity(*other)))
      return goes_on(waits + "group " + in_quotes(other->name) + ", whose placement determines where it can run.");
  }
  return std::nullopt;
}

std::optional<Prospect> Prospects::bar_of_providers(const failover::Group& group) {
  const failover::StartOrder order = world_.start_order(group);
  if (order.may) return std::nullopt;
  const std::string waits = "Group " + in_quotes(group.name) + " waits for ";
  std::optional<Prospect> coming;
  for (const std::string& id : graph_.providers(group.id)) {
    const GroupSet* const set = graph_.set(id);
    const Prospect provider = set ? of_set(*set) : of_provider(id);
    if (provider.outcome == Error::None) continue;
    const std::string name =
        set ? set->name : tx_.read(keys::reg_group(cluster_id_, id)).value_or(Record{}).text("Name");
    Prospect own = through(waits + (set ? "group set " : "group ") + in_quotes(name) + ".", provider);
    if (is_hopeless(own)) return own;
    if (!coming) coming = std::move(own);
  }
  if (coming) return coming;
  const GroupSet* const own_set = graph_.set_of(group.id);
  if (own_set && !own_set->elsewhere.empty() && order.at_ms - world_.now_ms == failover::kLookElsewhere_ms)
    return goes_on(waits + "a group set of another cluster.");
  return goes_on(waits + "the StartupDelay of a group set that it depends on.");
}

Prospect Prospects::of_set(const GroupSet& set) {
  std::vector<GroupState> now, at_best;
  Prospect coming, hopeless;
  for (const std::string& id : set.groups) {
    const Prospect each = of_provider(id);
    now.push_back(each.outcome == Error::None ? GroupState::Online : GroupState::Offline);
    at_best.push_back(is_hopeless(each) ? GroupState::Offline : GroupState::Online);
    Prospect& first = is_hopeless(each) ? hopeless : coming;
    if (first.outcome == Error::None) first = each;
  }
  if ((failover::set_status(set.count, now) & failover::kSetOnline) != 0) return {};
  return (failover::set_status(set.count, at_best) & failover::kSetOnline) != 0 ? coming : hopeless;
}

Prospect Prospects::of_provider(const std::string& group_id) {
  if (const auto known = providers_.find(group_id); known != providers_.end()) return known->second;
  const auto group = depth_ < kLongestChain ? hosting_.load(group_id) : std::nullopt;
  if (!group) return goes_on({});
  if (group->resources.empty())
    return {Error::ResourceNotOnline,
            "Group " + in_quotes(group->name) +
                " has no resources, so it is never online. Add one, or remove the dependency."};
  providers_[group_id] = goes_on({});  // ends the recursion on a dependency cycle, which registry writes can create
  ++depth_;
  Prospect prospect = of(*group, std::nullopt, Goal::Online);
  --depth_;
  return providers_[group_id] = std::move(prospect);
}

}  // namespace clus::model
