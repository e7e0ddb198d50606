#pragma once
// Which objects belong to which, by their names.
#include <string>
#include <vector>

#include "failure.hpp"
#include "objects.hpp"
#include "text.hpp"

namespace clusctl {

std::vector<std::string> groups_of(HNODE node);
std::vector<std::string> resources_of(HGROUP group);
std::vector<std::string> preferred_owners(HGROUP group);       // the best first
std::vector<std::string> possible_owners(HRESOURCE resource);  // all nodes unless it says otherwise
std::vector<std::string> dependents_of(HRESOURCE resource);

// What a resource needs, such as "[Web Disk] and ([IP 1] or [IP 2])"; empty: nothing.
std::string dependencies_of(HCLUSTER cluster, HRESOURCE resource);

}  // namespace clusctl
