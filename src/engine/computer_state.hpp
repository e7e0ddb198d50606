#pragma once
// What a computer is to clusters, as others see it.
#include <functional>
#include <string>

#include "engine/engine.hpp"

namespace clus::engine {

enum class ComputerState { NotConfigured, NotRunning, Running };

// By its name or an address, or one of a cluster: then it is the computer that answers there. Empty: this computer.
// `reached` is told of the cluster that answers, if one does. Its error is returned.
using ReachedCluster = std::function<Status(const model::ClusterView&)>;
Result<ComputerState> computer_state(Engine& engine, const std::string& name, const ReachedCluster& reached = {});

}  // namespace clus::engine
