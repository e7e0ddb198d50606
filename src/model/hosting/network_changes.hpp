#pragma once
// Applies what follows for nodes, votes and address resources when networks go down, work again, or get another role.
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

// Belongs in the transaction that has changed the faults or the role. state/nodes/isolation.hpp has the rules.
void networks_are_changed(Transaction& tx, Context context, const std::string& cluster_id);

}  // namespace clus::model
