#pragma once
// What a resource cannot run without, as its type says.
#include <string>
#include <vector>

#include "model/state/resources/standard_types.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// What a resource of a type lacks when it depends, directly or through others, on resources of these types. Pure.
std::vector<Need> lacking(const StandardType& type, const std::vector<std::string>& providers);

// Whether the resource depends on everything that its type asks for. ResourceNotFound.
Result<bool> has_required_dependencies(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

}  // namespace clus::model
