#pragma once
// Decides which of a cluster's injected faults stay when a cluster file is applied.
#include "description.hpp"

namespace clusctl::file {

// Gives each fault in `wanted` the number of the matching existing fault, or 0 if it must be injected anew. Then sorts
// the faults as the cluster will list them.
void merge_faults(Object& wanted, const Object& present);

// Returns whether merge_faults() has kept this existing fault.
bool fault_stays(const Object& wanted, const clus::faults::Fault& stored);
// Returns whether the cluster has network or interface faults, and merge_faults() has kept all of them.
bool network_faults_stay(const Object& wanted);

}  // namespace clusctl::file
