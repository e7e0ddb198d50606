#pragma once
// The cluster with which a world of groups begins.
#include <string>

#include "model/ground/transaction.hpp"
#include "sim/world.hpp"

namespace clus::sim {

// Makes the cluster C of the nodes N1, N2 and so on, and returns its id.
std::string form_cluster(World& world, model::Context context, std::size_t nodes);

}  // namespace clus::sim
