#pragma once
// States as the SDK names them, without the prefix of their enumeration.
#include <string>

#include "clusapi.h"

namespace clusctl {

std::string state_name(CLUSTER_NODE_STATE state);
std::string state_name(CLUSTER_GROUP_STATE state);
std::string state_name(CLUSTER_RESOURCE_STATE state);
std::string state_name(CLUSTER_NETWORK_STATE state);
std::string state_name(CLUSTER_NETINTERFACE_STATE state);

// What tables say for such a name: the same, or two words.
std::string state_words(const std::string& name);

}  // namespace clusctl
