#include "model/hosting/rest.hpp"

#include <algorithm>
#include <utility>

#include "model/ground/keys.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/group_simulation.hpp"
#include "model/state/nodes/witness.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

// Returns whether the group's stored simulation settings must be replaced by the caller's, which requires re-evaluating
// the group.
bool lacks_simulation(Transaction& tx, Context context, const std::string& cluster_id, const std::string& group_id,
                      const Record& row) {
  if (!context.simulation || (context.simulation->is_default && has_simulation(row))) return false;
  Record left = row;
  put_simulation(left, simulation_for(tx, cluster_id, group_id, *context.simulation));
  return left != row;
}

// Returns whether the group's stored state is Online. That state can be outdated if an offline resource was just added.
bool is_noted_online(const Record& row) {
  return noted_state(row) == GroupState::Online || row.big(value::kOnlineSince) != 0;
}

}  // namespace

Rest::Rest(Transaction& tx, Context context, const std::string& cluster_id, std::string id)
    : tx_(tx),
      context_(context),
      cluster_id_(cluster_id),
      id_(std::move(id)),
      group_id_(tx.read(keys::run_resource(cluster_id, id_)).value_or(Record{}).text(value::kGroup)),
      group_row_(tx.read(keys::run_group(cluster_id, group_id_)).value_or(Record{})),
      dependents_(tx, cluster_id, group_id_),
      holds_(rests(id_) && !is_noted_online(group_row_) &&
             !lacks_simulation(tx, context, cluster_id, group_id_, group_row_)) {}

bool Rest::rests(const std::string& id) const {
  const auto row = tx_.read(keys::run_resource(cluster_id_, id));
  return row && resource_state(*row) == ResourceState::Offline && row->number(value::kWanted) == 0 &&
         !is_witness(tx_, cluster_id_, id);
}

bool Rest::rests_above(const std::string& id) {
  const auto dependents = [this](const std::string& at) { return dependents_.of(at); };
  return !find_nearest(id, dependents, [this](const std::string& at) { return !rests(at); });
}

bool Rest::holds_in_offline_group() const { return holds_ && noted_state(group_row_) == GroupState::Offline; }

bool Rest::holds_with(const std::vector<std::string>& others) const {
  return holds_ && std::all_of(others.begin(), others.end(), [this](const std::string& each) { return rests(each); }) &&
         !may_decide_place(others);
}

bool Rest::may_decide_place(const std::vector<std::string>& providers) const {
  const DependencyGraph graph(tx_, cluster_id_, kResourceDependencies);
  const auto below = [&](const std::string& at) { return at == id_ ? providers : graph.providers(at); };
  const auto has_list = [this](const std::string& at) {
    return at != id_ &&
           !tx_.read(keys::reg_resource(cluster_id_, at)).value_or(Record{}).list("PossibleOwners").empty();
  };
  return find_nearest(id_, below, has_list).has_value();
}

bool Rest::allows_deletion() {
  // With configured faults (a scenario), re-evaluate the group: its stored copy of them may name this resource.
  if (!holds_ || (context_.simulation && !context_.simulation->scenario.empty())) return false;
  const auto key = tx_.read(keys::reg_resource(cluster_id_, id_));
  if (!key || !key->list("PossibleOwners").empty() || !dependents_.of(id_).empty()) return false;
  const auto providers = DependencyGraph(tx_, cluster_id_, kResourceDependencies).providers(id_);
  if (!std::ranges::all_of(providers, [this](const std::string& each) { return rests(each); })) return false;
  // Re-evaluate if a provider restricts the possible owners and one has other dependents: the deletion may make that
  // provider optional, and let the group run on more nodes.
  const auto is_shared = [this](const std::string& each) { return dependents_.of(each).size() > 1; };
  if (may_decide_place(providers) && std::ranges::any_of(providers, is_shared)) return false;
  // Require another resource that is meant to stay offline, or the deletion could make the group Online.
  auto others = tx_.read(keys::reg_group(cluster_id_, group_id_)).value_or(Record{}).list("Contains");
  return std::erase(others, id_) != 0 && !others.empty() && rests_above(others.back());
}

bool Rest::can_spare(std::uint32_t node) const {
  const failover::Place place = read_place(group_row_);
  return holds_ && place.state() == failover::Place::State::Settled && !place.memory().away && place.owner() != node;
}

}  // namespace clus::model
