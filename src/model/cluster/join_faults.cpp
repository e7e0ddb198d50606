#include "model/cluster/join_faults.hpp"

#include <algorithm>

#include "faults/at_phase.hpp"
#include "membership/walk.hpp"
#include "model/ground/keys.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {

bool is_kept_from_joining(Transaction& tx, const std::string& cluster_id, const std::string& node) {
  const std::string name = tx.read(keys::cluster(cluster_id)).value_or(Record{}).text(value::kName);
  tx.rely_on(keys::faults_of_create(name));  // abort the commit if these faults change meanwhile
  StoredFaults stored = StoredFaults::of_create(tx, name);
  return std::ranges::any_of(membership::kCreateSteps, [&](Phase step) {
    const auto applies = [&](const faults::Fault& fault) {
      return fault.times == faults::kAlways && faults::is_at_phase(fault, faults::kCreate, step, node);
    };
    return faults::effect_of(stored.all(), applies).has_outcome();
  });
}

}  // namespace clus::model
