#pragma once
// What no function of the API tells: which clusters the state folder has, and which of them have no quorum.
#include <cstddef>
#include <string>
#include <vector>

#include "json.hpp"

namespace clusctl {

struct KnownCluster {
  std::string name, id;
  bool quorum = true;
  std::size_t nodes = 0, nodes_up = 0;
};

// By name. Throws the failure of a configuration or a state folder that cannot be read.
std::vector<KnownCluster> read_clusters();

// The same for hints, which have none when there is such a failure.
std::vector<KnownCluster> known_clusters();

// Returns the reply of the operation "cluster show" with these lists, and changes nothing. Null: it cannot be read.
Json stored_cluster(const std::string& name, const std::vector<std::string>& lists = {});

// The name of the cluster that a name, or an empty one, stands for if it has lost its quorum; else an empty text.
std::string cluster_without_quorum(const std::string& name);

// Returns whether the configuration has the engine clusnode.
bool uses_site();

}  // namespace clusctl
