#pragma once
// Computes the cluster state of a computer, as GetNodeClusterState reports it.
#include <functional>
#include <string>

#include "engine/name_match.hpp"

namespace clus::engine {

enum class ComputerState { NotInstalled, NotConfigured, NotRunning, Running };

// Called with the cluster that answers a query, if there is one. An error from this callback fails the query.
using ReachedCluster = std::function<Status(const model::ClusterView&)>;
// Returns the state of the computer with the matched name or address. For the name or address of a cluster, returns the
// state of the node that answers.
Result<ComputerState> computer_state(Engine& engine, const NameMatch& match, const ReachedCluster& reached = {});

// Returns the error of OpenCluster for a simulated computer that a test has described, but that is not a node:
// RpcServerUnavailable if the computer is off, otherwise EndpointNotRegistered. Succeeds for any other name.
Status check_described_computer(Engine& engine, const NameMatch& match);

}  // namespace clus::engine
