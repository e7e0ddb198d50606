#pragma once
// Applies what follows for nodes, votes and address resources when networks go down, work again, or get another role.
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

class Hosting;

// Belongs in the transaction that has changed the faults or the role. membership/derive.hpp has the rules.
void networks_are_changed(Transaction& tx, Context context, const std::string& cluster_id);

// The same for nodes that have gained or lost an interface, or its link.
void interfaces_are_changed(Transaction& tx, Context context, const std::string& cluster_id);

// The same for nodes that have come or gone, which can leave an interface without a route.
void follow_lost_routes(Transaction& tx, Hosting& hosting, const std::string& cluster_id);

// Does follow_interfaces() of state/nodes/real_networks.hpp, with what follows for address resources.
Status follow_real_networks(Context context, const std::string& cluster_id);

}  // namespace clus::model
