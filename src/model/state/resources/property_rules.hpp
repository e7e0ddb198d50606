#pragma once
// Validates private properties against the per-type rules in standard_types.cpp. AddressResources validates the IP
// address types.
#include <optional>
#include <string>

#include "base/warnings.hpp"
#include "model/catalog/standard_types.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns why Windows would refuse a change of a resource's private properties, if it would. `resource` is the
// resource's registry key. Unchanged values need not be well-formed.
std::optional<Violation> violation_of_change(Transaction& tx, const std::string& cluster_id, const Record& resource,
                                             const Record& before, const Record& after);

// Returns whether a cluster's resources must have the properties that Windows requires. A cluster of machines is exempt,
// because its runners have defaults that Windows lacks, and judge their own starts.
bool has_requirements(Transaction& tx, const std::string& cluster_id);

// Returns the required private property or Network Name dependency that a resource with these `values` lacks, if any.
std::optional<Violation> missing_requirement(Transaction& tx, const std::string& cluster_id, const StandardType& type,
                                             const std::string& resource_id, const Record& values);

}  // namespace clus::model
