#pragma once
// Derives cluster versions from the nodes' Windows versions. A description has the property ClusterFunctionalLevel only
// if a Windows Server release was chosen for the cluster, just as the cluster's root key does.
#include "clusapi.h"
#include "description.hpp"

namespace clusctl::file {

// Gives each node without a "version" the Windows Server release from the library's configuration, if one is set.
void fill_configured_release(Object& file);

// Fills in the nodes' highest and lowest cluster versions where the file omits them. If a release was chosen, also
// fills in the functional level and upgrade version, from the oldest node.
void fill_implied_versions(Object& cluster);

// Removes what fill_implied_versions() would fill in. Also clears default node versions, unless they are needed to show
// that a release was chosen.
void drop_implied_versions(Object& cluster);

// Removes the default ClusterFunctionalLevel from `cluster` if its root key does not store one.
void drop_unchosen_level(HCLUSTER handle, Object& cluster);

// Returns the registry values that store a node's Windows version and cluster versions.
std::vector<Setting> values_of_version(const Object& node);

// Sets a node's Windows version, as an in-place upgrade does. Lowers the cluster's functional level if the node
// requires that, but never raises it.
void change_version(HCLUSTER handle, const std::string& node_name, const std::string& version);

}  // namespace clusctl::file
