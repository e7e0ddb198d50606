#pragma once
// Adds, lists and clears injected faults. Of these functions, only release_operation() needs quorum.
//
// Faults are normally stored with their cluster. Faults that target CreateCluster are stored under the cluster's name
// instead, until they are cleared or consumed. Other faults that are added before their cluster exists wait under that
// name, too. Fault numbers are unique across all clusters in a store.
#include <cstdint>
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Identifies the cluster whose injected faults are addressed. The cluster need not exist yet.
struct FaultTarget {
  std::string cluster_id;  // empty if no cluster has this name yet
  std::string name;
};

// Stores an injected fault that has passed validation by faults::objection_to(), and returns its number. `asked.name`
// may also be an object's ID. Fails if an existing cluster lacks the object or node, if a lasting fault such as a
// network outage has no cluster yet, and with:
// - NoSystemResources if the cluster already has kMostFaults faults
// - InvalidName if a node that has yet to join has an invalid name
// - InvalidState if the cluster is still being created
// - InvalidRequest if the targeted object is real rather than simulated
//
// If `asked` has a number, restores that cleared fault, with its hit count and its position in the order of faults.
// Fails with InvalidParameter if the number is unknown, still in use, or that of another kind of fault.
Result<std::uint32_t> add_fault(Context context, const FaultTarget& target, const faults::Fault& asked);

// Returns the cluster's injected faults, sorted by number, with the current names of the objects that they target.
Result<std::vector<faults::Fault>> list_faults(Context context, const FaultTarget& target);

// Removes the faults with these numbers, or all faults if `numbers` is empty. If a number is unknown, fails with
// NotFound and removes nothing.
Status clear_faults(Context context, const FaultTarget& target, const std::vector<std::uint32_t>& numbers);

// Completes the pending start or stop of a simulated resource with `status`, even if an injected fault delays or hangs
// it. Fails with ResourceNotFound, with InvalidState if nothing is pending, or with InvalidRequest for a real resource.
Status release_operation(Context context, const FaultTarget& target, const std::string& resource, Error status);

}  // namespace clus::model
