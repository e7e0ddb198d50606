#pragma once
// Decides which stored faults stay when a description is applied.
#include "description.hpp"

namespace clusctl::file {

// Gives each wanted fault that stays the number of the stored one, and all others 0. Sorts the wanted faults as the
// cluster will list them.
void merge_faults(Object& wanted, const Object& present);

// Both take a merged description.
bool fault_stays(const Object& wanted, const clus::faults::Fault& stored);
bool network_faults_stay(const Object& wanted);  // false if the cluster has none

}  // namespace clusctl::file
