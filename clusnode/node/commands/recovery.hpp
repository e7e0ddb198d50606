#pragma once
// Backup and disaster recovery (docs/operations/recovery.md). Each command prints its progress, or throws a Refusal.
//
//   backup:    the running site ------------------> file --.
//   restore:                                        file --+--> a new site on this machine, which replaces the old one
//   recover:   a copy of this voter's etcd data --> file --'
//
// The new site has a new ID (see lineage.hpp), so daemons and etcd members of the old site cannot mix with it.
#include "node/host/settings.hpp"

namespace clus::node {

void back_up_site(const Files& files, const Path& file);

// Creates a new site on this machine from a backup; the caller then starts the daemon. Keeps the backup's number of
// voters if `wanted` has 0. An interrupted restore or recovery can be repeated.
void restore_site(const Files& files, Settings wanted, const Path& file);
void recover_site(const Files& files, bool accepts_loss);

// Waits up to 30 seconds until the nodes' states match their machines. Right after a restore, the nodes of lost
// machines are still Up.
void await_keeper(const Files& files);

}  // namespace clus::node
