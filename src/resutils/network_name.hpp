#pragma once
// Builds the environment that makes a program see a resource's network name as its computer name.
#include <vector>

#include "resutils/edge.hpp"

namespace clus::resutils {

using Environment = std::vector<Text>;  // entries of the form NAME=value

Environment without_network_name(Environment environment);

// Sets the _CLUSTER_NETWORK_... variables to the network name that the resource depends on. Fails with
// DependencyNotFound if there is none.
Result<Environment> with_network_name(Environment environment, HRESOURCE resource);

// block_of() builds a Windows environment block (a UTF-16 multi-string), and environment_in() parses one.
std::string block_of(const Environment& environment);
Environment environment_in(std::string_view block);

}  // namespace clus::resutils
