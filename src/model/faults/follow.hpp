#pragma once
// Applies the immediate consequences of adding or clearing injected faults, such as a network going down.
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Applies the effects of the added or removed faults `changed`: updates network states, and schedules a re-evaluation
// of the affected groups. Call this in the transaction that changed the faults.
void follow_faults(Transaction& tx, Context context, const std::string& cluster_id,
                   const std::vector<faults::Fault>& changed);

}  // namespace clus::model
