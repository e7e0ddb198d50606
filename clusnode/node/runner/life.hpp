#pragma once
// The parent process of the runner, the service that runs this machine's resources. It forks one child per lease.
#include "node/host/files.hpp"

namespace clus::node {

// Runs the runner until SIGTERM or SIGINT, or until the allowlist is deleted. Returns after the last child has exited.
// Throws if it cannot start.
void run_runner(const Files& files);

}  // namespace clus::node
