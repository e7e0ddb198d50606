#include "model/hosting/network_changes.hpp"

#include "model/ground/keys.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/reconcile.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/real_networks.hpp"

namespace clus::model {
namespace {

// Schedules a re-evaluation of each group with an IP address whose network is down on its owner. That fails the
// address, after any pending start has ended.
void look_at_cut_addresses(Transaction& tx, Hosting& hosting, const std::string& cluster_id) {
  AddressResources addresses(tx, cluster_id);
  for (const auto& stored : address_resources(tx, cluster_id)) {
    const auto row = tx.read(keys::run_resource(cluster_id, stored.second.name));
    const auto group = row ? tx.read(keys::run_group(cluster_id, row->text(value::kGroup))) : std::nullopt;
    if (group && addresses.outage(stored.second.name, group->number(value::kOwner)).status != Error::None)
      hosting.put_on_agenda(row->text(value::kGroup));
  }
}

}  // namespace

void networks_are_changed(Transaction& tx, Context context, const std::string& cluster_id) {
  MembershipRows rows(tx, cluster_id);
  reconcile(rows, context);
  if (Links(tx, cluster_id).all_work()) return;
  Hosting hosting(tx, context, cluster_id);
  look_at_cut_addresses(tx, hosting, cluster_id);
}

void follow_lost_routes(Transaction& tx, Hosting& hosting, const std::string& cluster_id) {
  if (!Links(tx, cluster_id).without_route().empty()) look_at_cut_addresses(tx, hosting, cluster_id);
}

void interfaces_are_changed(Transaction& tx, Context context, const std::string& cluster_id) {
  Hosting hosting(tx, context, cluster_id);
  for (const auto& stored : address_resources(tx, cluster_id)) hosting.put_group_of_on_agenda(stored.second.name);
}

Status follow_real_networks(Context context, const std::string& cluster_id) {
  return follow_interfaces(context, cluster_id,
                           [&](Transaction& tx) { interfaces_are_changed(tx, context, cluster_id); });
}

}  // namespace clus::model
