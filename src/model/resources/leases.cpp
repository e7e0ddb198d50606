#include "model/resources/leases.hpp"

#include "base/file_time.hpp"
#include "model/catalog/standard_types.hpp"
#include "model/ground/keys.hpp"
#include "model/state/addresses/address_index.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

constexpr char kLeaseObtained[] = "LeaseObtainedTime", kLeaseExpires[] = "LeaseExpiresTime";

template <class Edit>
Status edit_lease(Context context, const std::string& cluster_id, const std::string& id, const Edit& edit) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const auto cluster = complete_cluster(tx, cluster_id);
    if (!cluster) return cluster.error();
    const auto key = tx.read(keys::reg_resource(cluster_id, id));
    if (!key) return refusal::kResourceGone;
    if (!is_address_type(key->text("Type"))) return Error::InvalidFunction;
    const Record before = tx.read(keys::reg_parameters(cluster_id, id)).value_or(Record{});
    if (before.number("EnableDhcp") == 0) return Error::InvalidState;
    if (is_real(*cluster) || before.text("Address").empty()) return {};
    Record parameters = before;
    edit(tx, parameters);
    if (parameters == before) return {};
    tx.write(keys::reg_parameters(cluster_id, id), parameters);
    follow_address(tx, cluster_id, id);
    return {};
  });
}

}  // namespace

Status renew_lease(Context context, const std::string& cluster_id, const std::string& id) {
  constexpr std::int64_t kLease_ms = 8LL * 24 * 60 * 60 * 1000;  // 8 days, the default of Windows' DHCP server
  const std::int64_t now_ms = context.clock.now();
  return edit_lease(context, cluster_id, id, [&](Transaction&, Record& parameters) {
    parameters.set_big(kLeaseObtained, file_time(now_ms));
    parameters.set_big(kLeaseExpires, file_time(now_ms + kLease_ms));
  });
}

Status release_lease(Context context, const std::string& cluster_id, const std::string& id) {
  return edit_lease(context, cluster_id, id, [&](Transaction& tx, Record& parameters) {
    if (resource_state(tx.read(keys::run_resource(cluster_id, id)).value_or(Record{})) != ResourceState::Offline)
      return;
    for (const char* name : {"Address", "DhcpAddress", "DhcpSubnetMask", kLeaseObtained, kLeaseExpires})
      parameters.remove(name);
  });
}

}  // namespace clus::model
