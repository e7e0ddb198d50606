#pragma once
// Applies the immediate consequences of adding or clearing injected faults, such as a network going down.
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Updates network states, and schedules the groups that the `changed` faults affect. Call this in the transaction that
// added or removed those faults.
void follow_faults(Transaction& tx, Context context, const std::string& cluster_id,
                   const std::vector<faults::Fault>& changed);

}  // namespace clus::model
