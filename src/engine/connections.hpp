#pragma once
// Decides through which node a program connects to a cluster, and explains why a connection fails. See
// docs/reference/clusters.md#connections.
#include <memory>
#include <string>

#include "engine/engine.hpp"
#include "model/cluster/connection.hpp"

namespace clus::engine {

struct Connected {
  std::shared_ptr<const model::ClusterView> view;
  model::Connection connection;
};

// Connects to the cluster as OpenCluster(`name`) does; an empty name means the local cluster. Fails with
// EndpointNotRegistered if the computer answers but its cluster service does not run, and with RpcServerUnavailable if
// no computer answers.
Result<Connected> connect_to(Engine& engine, const std::string& cluster_id, const std::string& name);

// Returns the connection for the handle that CreateCluster returns. That connection has no serving node, so only the
// isolation of the caller's own node can break it.
model::Connection connection_of_creator(Engine& engine, const std::string& cluster_id);

// For API calls without a cluster handle: fails with EndpointNotRegistered if the caller's computer is a node that is
// down.
Status check_local_node(Engine& engine, const model::ClusterView& view);

// Fails with RpcServerUnavailable if the connection's server node is down, or the caller's node is cut off.
Status check_connection(const model::Connection& connection, const model::ClusterView& view);

}  // namespace clus::engine
