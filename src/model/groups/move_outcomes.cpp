#include "model/groups/move_outcomes.hpp"

#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
#include "model/groups/drain.hpp"
#include "model/hosting/departures.hpp"
#include "model/hosting/journal.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {
namespace {

Prospect verdict_on_groups(Transaction& tx, Context context, const std::string& cluster_id, failover::NodeNumber node,
                           const Rows& rows) {
  Hosting hosting(tx, context, cluster_id);
  Prospects prospects(tx, cluster_id, hosting);
  Prospect of_stay, of_arrival;
  for (const auto& [key, row] : rows) {
    const auto group = hosting.load(key.substr(key.rfind('/') + 1));
    if (!group) continue;
    Prospect verdict = verdict_on_departure(prospects, *group, hosting.world(), node);
    if (verdict.outcome == Error::IoPending) return verdict;
    if (Prospect& first = group->place.owner() == node ? of_stay : of_arrival; first.outcome == Error::None)
      first = std::move(verdict);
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
