#pragma once
// Answers the setup phases of nodes that are real machines. A phase that no injected fault fails is decided by the
// machine's heartbeat key in the store. In a real cluster, real_cluster.hpp then makes further checks.
#include <memory>

#include "setup/environment.hpp"
#include "setup/node_link.hpp"

namespace clus::setup {

// Returns the result of a setup step on a machine, judged by its heartbeat key: NodeUnreachable without the key,
// IncompatibleVersions for another site format, or RpcServerUnavailable if the store cannot be read. Membership in
// another cluster is not checked here; reserving the node detects it.
Error machine_answer(model::Context context, const std::string& machine, Phase step);

// Returns the link through which a setup call queries its nodes: real machines or simulated nodes, as `environment`
// says.
std::unique_ptr<WaitingLink> make_link(const Environment& environment);

}  // namespace clus::setup
