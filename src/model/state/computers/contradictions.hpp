#pragma once
// Names and addresses that contradict the simulated computers. Released versions accept them, so callers apply the
// rule of base/strict.hpp to each violation. Microsoft does not publish its codes for these cases.
// docs/reference/computers.md#names-and-addresses
//
// These functions only read. `call` is the Violation's.
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/strict.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Judges a static address for a resource: no gateway and no described computer that is on may have it. The addresses
// of nodes are in the AddressBook, which applies in every mode.
std::optional<Violation> violation_of_address(Transaction& tx, const std::string& address, const char* call);

// Judges the name of a cluster or a role: no node and no described computer may have it.
std::optional<Violation> violation_of_network_name(Transaction& tx, const std::string& name, const char* call);

// Judges the names of a new cluster's nodes as the caller has spelled them, and returns the violations by position. A
// name must not have another domain than its computer.
//
// An undescribed name is normally a healthy computer. It counts as mistyped if the test describes the domain or the
// adapters of all other nodes, and of a computer that is left over. That is a guess, so it only leaves an advisory.
std::map<std::size_t, Violation> violations_of_node_names(Transaction& tx, const std::vector<std::string>& names);

// The same for a node that is to be added to a cluster.
std::optional<Violation> violation_of_added_name(Transaction& tx, const std::string& cluster_id,
                                                 const std::string& name);

}  // namespace clus::model
