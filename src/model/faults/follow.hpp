#pragma once
// What follows at once when faults come or go. All other faults wait until somebody meets them.
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Belongs in the transaction that has added or removed these faults.
void follow_faults(Transaction& tx, Context context, const std::string& cluster_id,
                   const std::vector<faults::Fault>& changed);

}  // namespace clus::model
