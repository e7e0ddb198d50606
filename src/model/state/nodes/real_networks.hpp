#pragma once
// The networks of a real cluster are the subnets that its machines have. A node has one interface for each subnet of each
// of its adapters. A network without interfaces stays for as long as an address resource names it. The interfaces of a
// machine that has published none stay as they are.
#include <functional>
#include <string>
#include <vector>

#include "model/state/objects/objects.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Gives new nodes their interfaces, with the networks that these need. Their rows in hosts/ must be there.
void add_real_interfaces(Transaction& tx, Context context, const std::string& cluster_id,
                         const std::vector<NodeRow>& nodes);

// Makes networks and interfaces what the machines have published. While nothing differs it only reads, and asks no other
// machine. It does nothing to a cluster that is not real, or not complete. `then` runs in the same transaction if an
// interface has come, gone, failed or returned.
Status follow_interfaces(Context context, const std::string& cluster_id,
                         const std::function<void(Transaction&)>& then = {});

}  // namespace clus::model
