#pragma once
// Random calls of the functions that every release has, on a cluster with the nodes k1 and k2.
#include <random>

#include "clusapi.h"

namespace clus::old_version {

void change_at_random(HCLUSTER cluster, std::mt19937& random);

}  // namespace clus::old_version
