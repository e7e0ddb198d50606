#pragma once
// Creates the core IP address resources of a new real cluster.
#include "model/catalog/plan.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Writes a new real cluster's core resources, and assigns each IP address to the existing network that contains it. If
// one of several addresses is outside all networks, its failure is set not to move the group, because no node could
// host it.
void write_real_resources(Transaction& tx, Plan plan);

}  // namespace clus::model
