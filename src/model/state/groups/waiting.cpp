#include "model/state/groups/waiting.hpp"

#include <algorithm>

#include "model/ground/keys.hpp"
#include "model/state/nodes/witness.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {

bool may_wait(Transaction& tx, const std::string& cluster_id, const std::string& group_id) {
  const auto row = tx.read(keys::run_group(cluster_id, group_id));
  if (!row || row->big(value::kOnlineSince) != 0) return false;
  if (row->number(value::kAway) != 0) return true;
  const auto resources = tx.read(keys::reg_group(cluster_id, group_id)).value_or(Record{}).list("Contains");
  return std::any_of(resources.begin(), resources.end(), [&](const std::string& id) {
    const auto resource = tx.read(keys::run_resource(cluster_id, id));
    return resource && (resource->number(value::kWanted) != 0 || is_witness(tx, cluster_id, id));
  });
}

}  // namespace clus::model
