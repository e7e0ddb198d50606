#pragma once
// Updates membership, votes and address resources when networks fail, recover or change their role.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

class Hosting;

// Recomputes membership, and schedules a re-evaluation of the groups whose IP addresses have lost their network. Call
// in the transaction that changed a network's faults or role.
void networks_are_changed(Transaction& tx, Context context, const std::string& cluster_id);

// Schedules a re-evaluation of all groups with an IP address. Call when a node gains or loses an interface or its link.
void interfaces_are_changed(Transaction& tx, Context context, const std::string& cluster_id);

// Schedules a re-evaluation of the groups whose IP addresses have lost their route. Call when nodes join or leave.
void follow_lost_routes(Transaction& tx, Hosting& hosting, const std::string& cluster_id);

// Updates a real cluster's network interfaces from its machines. If any changed, schedules a re-evaluation of the
// groups with IP addresses.
Status follow_real_networks(Context context, const std::string& cluster_id);

}  // namespace clus::model
