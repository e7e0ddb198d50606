#pragma once
// The way back after a disaster. Each function prints what it does, and throws a Refusal. docs/operations/recovery.md
//
//   backup:    the site ----------------------------> file --.
//   restore:                                          file --+--> a new site of this machine, which replaces the old one
//   recover:   a copy of this voter's data of etcd --> file --'
//
// The new site has another id, see lineage.hpp. So no daemon and no member of the old one can mix with it.
#include "node/host/settings.hpp"

namespace clus::node {

void back_up_site(const Files& files, const Path& file);

// These leave it to the caller to start the daemon. One that was killed can be called again.
void restore_site(const Files& files, Settings wanted, const Path& file);  // 0 wanted voters: as many as the site had
void recover_site(const Files& files, bool accepts_loss);

// For some seconds after the daemon's start, the nodes of lost machines are still Up. Returns when the keeper has noticed.
void await_keeper(const Files& files);

}  // namespace clus::node
