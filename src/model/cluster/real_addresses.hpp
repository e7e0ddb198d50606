#pragma once
// Creates the core IP address resources of a new real cluster.
#include "model/state/objects/plan.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Writes the plan's resources like write_resources(), but gives each address the existing network that contains it, and
// that network's prefix. An address outside all networks gets none. If there are other addresses, its failure does not
// move the group, because no node could host it.
void write_real_resources(Transaction& tx, Plan plan);

}  // namespace clus::model
