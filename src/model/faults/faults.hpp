#pragma once
// Adds, lists and clears the faults that were asked for. None of it needs a quorum.
//
// A cluster keeps its faults itself. Those of a create have to be there before it, and stand under its name until they are
// cleared or used up. Others that come before their cluster wait there for it.
// No two faults of a store ever have the same number.
#include <cstdint>
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Whose faults are meant.
struct FaultTarget {
  std::string cluster_id;  // empty: there is no cluster of the name
  std::string name;
};

// Stores a fault that faults::objection_to() accepts, and returns its number. Its `name` may be an id, too. An error has its
// cause: the cluster, the object or a node is not found; NoSystemResources: there are kMostFaults already.
// InvalidName: a node that is to join cannot be called so. InvalidState: the create of the cluster has not ended.
// InvalidRequest: the resource, the type, the interface or the network is real.
//
// If `asked` has a number, this restores that cleared fault, with its hits and its place among the others.
// InvalidParameter: the number is unknown, still stored, or that of another kind of fault.
Result<std::uint32_t> add_fault(Context context, const FaultTarget& target, const faults::Fault& asked);

// Returns them by their numbers, with the names that their objects have now.
Result<std::vector<faults::Fault>> list_faults(Context context, const FaultTarget& target);

// Removes these faults; without numbers, all. NotFound: one of them is not there, and none is removed.
Status clear_faults(Context context, const FaultTarget& target, const std::vector<std::uint32_t>& numbers);

// Ends the pending start or stop of a simulated resource with `status`, whatever fault holds it.
// ResourceNotFound; InvalidState: nothing is pending; InvalidRequest: the resource is not simulated.
Status release_operation(Context context, const FaultTarget& target, const std::string& resource, Error status);

}  // namespace clus::model
