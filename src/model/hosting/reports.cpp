#include "model/hosting/reports.hpp"

#include "failover/running.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/settle.hpp"
#include "model/look.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/order_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// Such a group keeps its orders until it is advanced, though its node may be back by then.
bool is_of_lost_group(Transaction& tx, const std::string& cluster_id, const Record& resource_row) {
  const std::string id = resource_row.text(value::kGroup);
  const auto group = tx.read(keys::run_group(cluster_id, id));
  return group && Backlog(tx, cluster_id).place_of(id, *group).state() == failover::Place::State::Lost;
}

// Settling asks a majority even when nothing is due, and a start elsewhere may be waiting for this report.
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

Status assign_runner(Context context, const std::string& cluster_id, const std::string& resource_id,
                     const std::string& runner) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    auto cluster = complete_cluster(tx, cluster_id);
    if (!cluster) return cluster.error();
    const std::string key = keys::run_resource(cluster_id, resource_id);
    auto row = tx.read(key);
    if (!row) return refusal::kResourceGone;
    if (failover::is_active(running_in(*row))) return Error::InvalidState;
    put_text(*row, kRunnerValue, runner);
    tx.write(key, *row);
    if (!runner.empty() && close_to_released_libraries(*cluster)) tx.write(keys::cluster(cluster_id), *cluster);
    return {};
  });
}

Result<std::vector<OpenOrder>> open_orders(Context context, const std::string& cluster_id, const std::string& runner) {
  return look<std::vector<OpenOrder>>(context, cluster_id, [&](Transaction& tx) -> Result<std::vector<OpenOrder>> {
    std::vector<OpenOrder> orders;
    for (const auto& [key, row] : tx.list(keys::run_resources(cluster_id))) {
      failover::Resource resource;
      read_running(resource, row);
      if (read_order(resource, row).runner == runner && resource.order.is_open() &&
          !is_of_lost_group(tx, cluster_id, row))
        orders.push_back({key.substr(key.rfind('/') + 1), resource.order});
    }
    return orders;
  });
}

Status report(Context context, const std::string& cluster_id, const std::string& resource_id,
              const failover::Report& report) {
  return change_on_time(context, cluster_id, [&](Transaction& tx, Context looking) -> Status {
    if (const auto cluster = standing_cluster(tx, cluster_id); !cluster) return cluster.error();
    return take_report(tx, looking, cluster_id, resource_id, report);
  });
}

}  // namespace clus::model
