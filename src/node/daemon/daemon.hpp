#pragma once
// The daemon of a machine.
//
//   program here ------ reads ------> the copy <-- replica --+
//        `-- changes, Unix socket --> service ---------------+--> its etcd member, or another while that fails
//   program elsewhere --- HTTPS -------^
//
// It holds the alive key of its machine, follows the time of the site, and may be elected the keeper.
#include "node/host/files.hpp"

namespace clus::node {

// The exit status of a daemon whose machine was taken out of its site. systemd does not start it again.
inline constexpr int kDismissed = 3;

// Serves until SIGTERM or SIGINT comes, and returns the exit status. The process has no other thread yet. `runs_member`: it also
// starts the etcd member of a voter, again whenever that ends. Throws a Refusal when it cannot start.
int run_daemon(const Files& files, bool runs_member);

}  // namespace clus::node
