#pragma once
// The process of the daemon, from its start to its end.
#include "node/host/files.hpp"

namespace clus::node {

// The exit status of a daemon whose machine was taken out of its site. systemd does not start it again.
inline constexpr int kDismissed = 3;

// Serves until SIGTERM or SIGINT comes, and returns the exit status. The process has no other thread yet. `runs_member`: it also
// starts the etcd member of a voter, again whenever that ends. Throws a Refusal when it cannot start.
// Started as root, it goes on as the system user before it listens.
int run_daemon(const Files& files, bool runs_member);

// Lets the log go to its file, too. Does nothing while the process is root and the folder is the system user's.
void open_log_file(const Files& files);

}  // namespace clus::node
