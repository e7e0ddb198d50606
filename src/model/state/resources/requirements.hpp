#pragma once
// What a resource cannot run without, as its type says.
#include <string>
#include <vector>

#include "model/catalog/standard_types.hpp"

namespace clus::model {

// What a resource of a type lacks when it depends, directly or through others, on resources of these types. Pure.
std::vector<Need> lacking(const StandardType& type, const std::vector<std::string>& providers);

}  // namespace clus::model
