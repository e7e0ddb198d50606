#include "model/groups/explanations.hpp"

#include "model/ground/look.hpp"
#include "model/hosting/journal.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {
namespace {

// Loads the group, or the resource's group, in a read-only transaction, and returns the result of calling `tell` on it.
template <class T, class Tell>
Result<T> look_at_group_of(Context context, const std::string& cluster_id, const GroupOrResource& object, Tell&& tell) {
  context.only_looks = true;
  return look<T>(context, cluster_id, [&](Transaction& tx) -> Result<T> {
    Hosting hosting(tx, context, cluster_id);
    Prospects prospects(tx, cluster_id, hosting);
    if (object.is_resource) {
      const auto member = hosting.load_resource_with_group(object.id, Hosting::Extent::Excerpt);
      if (!member) return member.error();
      return tell(prospects, member->group, Part(member->at), hosting.world());
    }
    const auto group = hosting.load(object.id);
    if (!group) return refusal::kGroupGone;
    return tell(prospects, *group, Part(), hosting.world());
  });
}

Explanation last_failure_in(const failover::Group& group, Part part, const failover::World& world) {
  const failover::Resource* last = nullptr;
  for (std::size_t i = 0; i < group.resources.size(); ++i) {
    const failover::Resource& each = group.resources[i];
    if ((part && i != *part) || each.last_failure.in == failover::Failure::In::Nothing) continue;
    if (!last || each.last_failure.at_ms > last->last_failure.at_ms) last = &each;
  }
  const failover::FailedMigration& migration = group.failed_migration;
  const bool has_stayed = migration.at_ms != 0 && (!part || group.resources[*part].name == migration.resource);
  if (has_stayed && (!last || last->last_failure.at_ms <= migration.at_ms))
    return {describe_migration(migration, world), migration.at_ms};
  if (!last) return {};
  const failover::Failure& failure = last->last_failure;
  std::string text = describe_failure(*last, failure, world);
  if (failure.restarted_ms != 0)
    text += " It was restarted " + std::to_string(failure.restarted_ms - failure.at_ms) + " ms later.";
  return {std::move(text), failure.at_ms};
}

}  // namespace

Result<Prospect> prospect_of(Context context, const std::string& cluster_id, const GroupOrResource& object, Goal goal) {
  const auto tell = [&](Prospects& prospects, const failover::Group& group, Part part, const failover::World&) {
    return prospects.of(group, part, goal);
  };
  return look_at_group_of<Prospect>(context, cluster_id, object, tell);
}

Result<Explanation> explanation_of(Context context, const std::string& cluster_id, const GroupOrResource& object,
                                   Topic topic) {
  const auto tell = [&](Prospects& prospects, const failover::Group& group, Part part,
                        const failover::World& world) -> Explanation {
    if (topic == Topic::Wait) return {prospects.of_what_is_wanted(group, part).why, world.now_ms};
    if (topic == Topic::LastFailure) return last_failure_in(group, part, world);
    if (group.last_move.at_ms == 0) return {};
    return {describe_move(group, group.last_move, world), group.last_move.at_ms};
  };
  return look_at_group_of<Explanation>(context, cluster_id, object, tell);
}

}  // namespace clus::model
