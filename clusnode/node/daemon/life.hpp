#pragma once
// The main loop of the daemon process.
#include "node/host/files.hpp"

namespace clus::node {

// The daemon's exit status when its machine was removed from the site. systemd does not restart it then.
inline constexpr int kDismissed = 3;

// Runs the daemon until SIGTERM or SIGINT, and returns the exit status. With `runs_member`, also runs a voter's etcd
// member and restarts it when it exits. If started as root, switches to the system user before listening. The process
// must still be single-threaded. Throws a Refusal if the daemon cannot start.
int run_daemon(const Files& files, bool runs_member);

// Starts logging to the daemon's log file. Does nothing while the process is root and the folder belongs to the system
// user.
void open_log_file(const Files& files);

}  // namespace clus::node
