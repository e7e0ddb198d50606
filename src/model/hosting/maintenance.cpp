#include "model/hosting/maintenance.hpp"

#include "base/cause.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
#include "model/hosting/journal.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/order_rows.hpp"
#include "model/state/resources/real_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// The stored values of maintenance mode: a toggle count, and the number of the resource operation for which that count
// is valid. Any stop changes that number and so ends the mode.
constexpr char kMaintenanceOrder[] = "MaintenanceOrder", kMaintenanceSwitches[] = "MaintenanceSwitches";

Result<Record> row_for_maintenance(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const auto key = tx.read(keys::reg_resource(cluster_id, resource_id));
  const auto row = tx.read(keys::run_resource(cluster_id, resource_id));
  if (!key || !row) return refusal::kResourceGone;
  const std::string type = key->text("Type");
  const bool has_processes =
      same_name(type, "Generic Application") || same_name(type, "Generic Service") || same_name(type, "Generic Script");
  if (!has_processes || !is_real_resource(*row)) return Error::InvalidFunction;
  if (running_in(*row).state != ResourceState::Online)
    return cause::keep(Error::InvalidState,
                       "Resource " + in_quotes(key->text("Name")) + " is not online, so it has no maintenance mode.");
  return *row;
}

}  // namespace

std::uint32_t maintenance_switches_in(const Record& row) {
  if (row.number(kMaintenanceSwitches) == 0) return 0;
  const failover::Resource resource = running_in(row);
  const bool holds = resource.state == ResourceState::Online && resource.order.number == row.number(kMaintenanceOrder);
  return holds ? row.number(kMaintenanceSwitches) : 0;
}

Result<bool> read_real_maintenance(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return look<bool>(context, cluster_id, [&](Transaction& tx) -> Result<bool> {
    const auto row = row_for_maintenance(tx, cluster_id, resource_id);
    if (!row) return row.error();
    return maintenance_switches_in(*row) % 2 == 1;
  });
}

Status set_real_maintenance(Context context, const std::string& cluster_id, const std::string& resource_id,
                            bool is_on) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const auto cluster = complete_cluster(tx, cluster_id);
    if (!cluster) return cluster.error();
    auto row = row_for_maintenance(tx, cluster_id, resource_id);
    if (!row) return row.error();
    const std::uint32_t switches = maintenance_switches_in(*row);
    if ((switches % 2 == 1) == is_on) return {};
    row->set_number(kMaintenanceOrder, running_in(*row).order.number);
    row->set_number(kMaintenanceSwitches, switches + 1);
    tx.write(keys::run_resource(cluster_id, resource_id), *row);
    return {};
  });
}

}  // namespace clus::model
