#pragma once
// Computes the cluster state of a computer, as GetNodeClusterState reports it.
#include <functional>
#include <string>

#include "engine/name_match.hpp"

namespace clus::engine {

enum class ComputerState { NotInstalled, NotConfigured, NotRunning, Running };

// Callback that receives the cluster of the queried computer, if there is one. An error from it fails the query.
using ReachedCluster = std::function<Status(const model::ClusterView&)>;
// Returns the GetNodeClusterState result for the computer that `match` has found. For a cluster's name or address,
// returns the state of a running node.
Result<ComputerState> computer_state(Engine& engine, const NameMatch& match, const ReachedCluster& reached = {});

// Makes OpenCluster fail for a computer that a test has described: with RpcServerUnavailable if it is off and not the
// caller's own, or else with EndpointNotRegistered if it is not a node. Succeeds for any other name.
Status check_described_computer(Engine& engine, const NameMatch& match);

}  // namespace clus::engine
