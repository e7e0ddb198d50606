#pragma once
// What a computer is to clusters, as others see it.
#include <functional>
#include <string>

#include "engine/name_match.hpp"

namespace clus::engine {

enum class ComputerState { NotInstalled, NotConfigured, NotRunning, Running };

// By its name or an address, or one of a cluster: then it is the computer that answers there.
// `reached` is told of the cluster that answers, if one does. Its error is returned.
using ReachedCluster = std::function<Status(const model::ClusterView&)>;
Result<ComputerState> computer_state(Engine& engine, const NameMatch& match, const ReachedCluster& reached = {});

// Returns why OpenCluster fails for a described computer that is not a node, with a cause.
// RpcServerUnavailable: it is off. EndpointNotRegistered: it runs, but its cluster service does not.
Status check_described_computer(Engine& engine, const NameMatch& match);

}  // namespace clus::engine
