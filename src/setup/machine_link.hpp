#pragma once
// Decides whether a setup phase succeeds on a node that is a real machine, by the machine's heartbeat key in the store.
// Injected faults take precedence. real_cluster.hpp makes further checks if the cluster runs real resources.
#include <memory>

#include "setup/environment.hpp"
#include "setup/node_link.hpp"

namespace clus::setup {

// Returns the result of a setup step on a real machine: NodeUnreachable if it has no heartbeat in the store,
// IncompatibleVersions if its daemon uses another data format, or RpcServerUnavailable if the store is unreadable. Does
// not check for membership in another cluster.
Error machine_answer(model::Context context, const std::string& machine, Phase step);

// Returns the link through which a setup call queries its nodes: real machines or simulated nodes, as `environment`
// says.
std::unique_ptr<WaitingLink> make_link(const Environment& environment);

}  // namespace clus::setup
