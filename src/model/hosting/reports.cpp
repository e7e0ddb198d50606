#include "model/hosting/reports.hpp"

#include "failover/running.hpp"
#include "model/ground/look.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/settle.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// Returns whether the cluster may have due timers or queued events. This local read usually saves calling
// settle_groups(), whose round trip to a majority would delay failover.
bool has_work(Context context, const std::string& cluster_id) {
  const auto found = look<bool>(context, cluster_id, [&](Transaction& tx) -> Result<bool> {
    return Agenda(tx, cluster_id).next(context.clock.now()).work != Agenda::Work::None;
  });
  return !found || *found;
}

}  // namespace

Status change_on_time(Context context, const std::string& cluster_id,
                      const std::function<Status(Transaction&, Context)>& body) {
  context.only_looks = true;
  if (has_work(context, cluster_id))
    if (const Status settled = settle_groups(context, cluster_id); !settled) return settled;
  const Status changed = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) { return body(tx, context); });
  return changed && has_work(context, cluster_id) ? and_settle(changed, context, cluster_id) : changed;
}

Status take_report(Transaction& tx, Context context, const std::string& cluster_id, const std::string& resource_id,
                   const failover::Report& report) {
  Hosting hosting(tx, context, cluster_id);
  auto hosted = hosting.load_resource_with_group(resource_id);
  if (!hosted) return hosted.error();
  if (hosting.dispatch().errand_of(resource_id).runner.empty()) return Error::InvalidRequest;
  if (failover::is_late(report, hosted->resource())) return {};
  hosting.dispatch().deliver(resource_id, report);
  hosting.advance(hosted->group);
  return {};
}

Status report(Context context, const std::string& cluster_id, const std::string& resource_id,
              const failover::Report& report) {
  return change_on_time(context, cluster_id, [&](Transaction& tx, Context looking) -> Status {
    if (const auto cluster = standing_cluster(tx, cluster_id); !cluster) return cluster.error();
    return take_report(tx, looking, cluster_id, resource_id, report);
  });
}

}  // namespace clus::model
