#include "model/resources/deletions.hpp"

#include "failover/commands.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/hosting.hpp"
#include "model/state/refusals.hpp"
#include "model/state/standing.hpp"

namespace clus::model {

Result<std::vector<std::string>> resources_deleted_by(Context context, const std::string& cluster_id,
                                                      const std::function<Status(Context)>& change) {
  constexpr Error kUndo = Error::Aborted;  // returned on purpose, to discard the transaction's writes
  const std::string rows = keys::run_resources(cluster_id);
  std::vector<std::string> ids;
  const Status tried = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    Context part = context;
    part.whole = &tx;
    if (const Status changed = change(part); !changed) return changed;
    ids.clear();
    for (const std::string& key : tx.changed_below(rows).value_or(std::vector<std::string>()))
      if (!tx.exists(key)) ids.push_back(key.substr(rows.size()));
    return kUndo;
  });
  if (tried.error() != kUndo) return tried.error();
  return ids;
}

Status terminate_group(Context context, const std::string& cluster_id, const std::string& group_id) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    Hosting hosting(tx, context, cluster_id);
    auto group = hosting.load(group_id);
    if (!group) return refusal::kGroupGone;
    if (!failover::is_active(*group)) return {};
    failover::terminate(*group, hosting.world());
    hosting.advance(*group);
    return {};
  });
}

}  // namespace clus::model
