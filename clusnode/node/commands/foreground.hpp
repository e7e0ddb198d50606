#pragma once
// Runs the daemon and the runner in the foreground, as in a container.
//
// The daemon drops root, so it could not signal the runner. Both are therefore children of this process, which stays
// root, serves no requests, and reaps orphans as process 1 must.
#include "node/host/files.hpp"

namespace clus::node {

// Runs both children until SIGTERM, SIGINT or the daemon's exit, and then stops the runner before the daemon. Returns
// the daemon's exit status. SIGHUP restarts only the daemon. The process must be single-threaded. Throws a Refusal.
int run_daemon_and_runner(const Files& files);

}  // namespace clus::node
