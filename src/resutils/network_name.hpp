#pragma once
// The environment in which a program takes the network name of a resource for the name of its computer.
#include <vector>

#include "resutils/edge.hpp"

namespace clus::resutils {

using Environment = std::vector<Text>;  // NAME=value

Environment without_network_name(Environment environment);

// DependencyNotFound: the resource depends on no network name.
Result<Environment> with_network_name(Environment environment, HRESOURCE resource);

// An environment as a multi-string, and back.
std::string block_of(const Environment& environment);
Environment environment_in(std::string_view block);

}  // namespace clus::resutils
