#pragma once
// The machines of a site as nodes. Where the injected faults let a phase pass, the machine's alive key answers.
// In a real cluster, real_cluster.hpp then checks that answer with the machine's runner.
#include <memory>

#include "setup/environment.hpp"
#include "setup/node_link.hpp"

namespace clus::setup {

// Returns what a machine says to a step. NodeUnreachable: it has no alive key. IncompatibleVersions. RpcServerUnavailable: the site
// cannot tell. The calls themselves find out whether it is in a cluster, because they reserve it.
Error machine_answer(model::Context context, const std::string& machine, Phase step);

// Returns the link to the kind of nodes that the environment names.
std::unique_ptr<WaitingLink> make_link(const Environment& environment);

}  // namespace clus::setup
