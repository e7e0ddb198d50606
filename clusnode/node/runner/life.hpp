#pragma once
// The runner's parent process. It forks one child per lease, and the next child whenever one has ended.
#include "node/host/files.hpp"

namespace clus::node {

// Runs the runner until SIGTERM or SIGINT, or until the allowlist is deleted. Returns after the last child has exited.
// Throws if it cannot start.
void run_runner(const Files& files);

}  // namespace clus::node
