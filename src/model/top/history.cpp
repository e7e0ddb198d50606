#include "model/top/history.hpp"

#include <algorithm>

#include "model/hosting/hosting.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// When a row says so; else when the object was made: nobody has written one of its two records before that.
std::int64_t since(const Record& row, const char* value, const Record& key) {
  const auto told = static_cast<std::int64_t>(row.big(value));
  return told != 0 ? told : std::min(row.written_ms, key.written_ms);
}

// Returns since when a group has its state, by its resources: it passes through Pending whenever one starts or stops.
std::int64_t since_by_resources(Transaction& tx, const std::string& cluster_id, const Record& key, const Record& row,
                                GroupState state) {
  std::int64_t since_ms = state == GroupState::Offline ? 0 : time_in(row, value::kOwnerSince);
  for (const std::string& id : key.list("Contains"))
    if (const auto resource = tx.read(keys::run_resource(cluster_id, id)))
      since_ms = std::max(since_ms, time_in(*resource, value::kStateSince));
  // A resource that is added to an online group makes it partly online, and changes only the group's key.
  if (state == GroupState::PartialOnline && time_in(row, value::kOnlineSince) != 0) return std::max(since_ms, key.written_ms);
  return since_ms != 0 ? since_ms : std::min(row.written_ms, key.written_ms);
}

}  // namespace

Result<failover::Left> failovers_left(Context context, const std::string& cluster_id, const std::string& group_id) {
  return look<failover::Left>(context, cluster_id, [&](Transaction& tx) -> Result<failover::Left> {
    Hosting hosting(tx, context, cluster_id);
    const auto group = hosting.load(group_id);
    if (!group) return refusal::kGroupGone;
    return failover::failovers_left(*group, hosting.world().nodes.size(), hosting.world().now_ms);
  });
}

Result<failover::Left> restarts_left(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return look<failover::Left>(context, cluster_id, [&](Transaction& tx) -> Result<failover::Left> {
    const auto row = tx.read(keys::run_resource(cluster_id, resource_id));
    Hosting hosting(tx, context, cluster_id);
    const auto group = row ? hosting.load(row->text(value::kGroup)) : std::nullopt;
    for (const failover::Resource& each : group ? group->resources : std::vector<failover::Resource>())
      if (each.id == resource_id) return failover::restarts_left(each, hosting.world().now_ms);
    return refusal::kResourceGone;
  });
}

Status record_dll_upgrade(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    const std::string key = keys::run_resource(cluster_id, resource_id);
    auto row = tx.read(key);
    const auto group = row ? tx.read(keys::run_group(cluster_id, row->text(value::kGroup))) : std::nullopt;
    if (!group) return refusal::kResourceGone;
    row->set_number(value::kDllUpgrades, row->number(value::kDllUpgrades) + 1);
    row->set_number(value::kDllUpgradedOn, group->number(value::kOwner));
    tx.write(key, *row);
    return {};
  });
}

Result<Move> last_move(Context context, const std::string& cluster_id, const std::string& group_id) {
  return look<Move>(context, cluster_id, [&](Transaction& tx) -> Result<Move> {
    const auto row = tx.read(keys::run_group(cluster_id, group_id)), key = tx.read(keys::reg_group(cluster_id, group_id));
    if (!row || !key) return refusal::kGroupGone;
    return Move{since(*row, value::kOwnerSince, *key), row->number(value::kOwner)};
  });
}

Result<std::int64_t> state_since(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return look<std::int64_t>(context, cluster_id, [&](Transaction& tx) -> Result<std::int64_t> {
    const auto row = tx.read(keys::run_resource(cluster_id, resource_id)), key = tx.read(keys::reg_resource(cluster_id, resource_id));
    if (!row || !key) return refusal::kResourceGone;
    const std::int64_t since_ms = since(*row, value::kStateSince, *key);
    if (resource_state(*row) != ResourceState::Online) return since_ms;
    // An instant move stops and starts the resource without rewriting its row. A row that is newer than the move may
    // have come from another group since.
    const Record group = tx.read(keys::run_group(cluster_id, row->text(value::kGroup))).value_or(Record{});
    const std::int64_t moved_ms = time_in(group, value::kOwnerSince);
    return row->written_ms <= moved_ms ? std::max(since_ms, moved_ms) : since_ms;
  });
}

Result<std::int64_t> group_state_since(Context context, const std::string& cluster_id, const std::string& group_id) {
  return look<std::int64_t>(context, cluster_id, [&](Transaction& tx) -> Result<std::int64_t> {
    const auto row = tx.read(keys::run_group(cluster_id, group_id)), key = tx.read(keys::reg_group(cluster_id, group_id));
    if (!row || !key) return refusal::kGroupGone;
    const GroupState state = group_state(tx, cluster_id, *key);
    const std::int64_t noted_ms = in_state_since(*row, state);
    return noted_ms != 0 ? noted_ms : since_by_resources(tx, cluster_id, *key, *row, state);
  });
}

}  // namespace clus::model
