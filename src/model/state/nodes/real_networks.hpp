#pragma once
// Keeps the networks and interfaces of a real cluster in sync with its machines. Each subnet of a machine is a network,
// and a node has one interface per adapter and subnet. A network without interfaces remains while an address resource
// names it. If a machine has published no interfaces, its stored interfaces stay unchanged.
#include <functional>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {

// Creates the interfaces of new nodes, and any networks that these interfaces need. The nodes' rows in hosts/ must
// already exist.
void add_real_interfaces(Transaction& tx, Context context, const std::string& cluster_id,
                         const std::vector<NodeRow>& nodes);

// Updates a cluster's networks and interfaces to match what its machines have published. If nothing differs, only reads
// the local replica. Does nothing unless the cluster is real and fully created. Calls `then` in the same transaction if
// an interface was added, was removed, failed or recovered.
Status follow_interfaces(Context context, const std::string& cluster_id,
                         const std::function<void(Transaction&)>& then = {});

}  // namespace clus::model
