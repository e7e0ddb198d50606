#pragma once
// The daemon and the runner in the foreground, as a container has them.
//
// The daemon gives up root, and could not tell the runner to end. So this process stays root, and both are its children.
// It serves nothing, and takes in orphans as a process 1 has to.
#include "node/host/files.hpp"

namespace clus::node {

// Goes on until SIGTERM or SIGINT comes, or the daemon ends. Then it ends the runner, and after that the daemon. Returns
// the daemon's exit status. SIGHUP restarts the daemon alone. The process has no other thread. Throws a Refusal.
int run_daemon_and_runner(const Files& files);

}  // namespace clus::node
