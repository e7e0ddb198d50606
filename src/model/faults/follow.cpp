#include "model/faults/follow.hpp"

#include <algorithm>

#include "model/ground/keys.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/network_changes.hpp"
#include "model/state/nodes/network_states.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

// Schedules a re-evaluation of the groups whose resources have gained or lost a health, lock or disk path fault. This
// starts the simulated health checks that such a fault needs, or resumes a move that a lock was blocking.
void follow_resource_faults(Transaction& tx, Context context, const std::string& cluster_id,
                            const std::vector<faults::Fault>& changed) {
  const auto needs_look = [](const faults::Fault& fault) {
    return fault.step == faults::Step::Health || fault.step == faults::Step::Lock || fault.step == faults::Step::Path;
  };
  if (std::none_of(changed.begin(), changed.end(), needs_look)) return;
  Hosting hosting(tx, context, cluster_id);
  for (const faults::Fault& fault : changed) {
    if (!needs_look(fault)) continue;
    if (fault.kind == faults::Kind::Resource) hosting.put_group_of_on_agenda(fault.id);
    if (fault.kind != faults::Kind::Type) continue;
    for (const auto& [key, resource] : resources_of_types(tx, cluster_id, {fault.name}))
      hosting.put_group_of_on_agenda(resource.name);
  }
}

}  // namespace

void follow_faults(Transaction& tx, Context context, const std::string& cluster_id,
                   const std::vector<faults::Fault>& changed) {
  if (std::any_of(changed.begin(), changed.end(), is_of_networks)) networks_are_changed(tx, context, cluster_id);
  follow_resource_faults(tx, context, cluster_id, changed);
}

}  // namespace clus::model
