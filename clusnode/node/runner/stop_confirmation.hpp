#pragma once
// `clusnode confirm-stopped`: root confirms that a resource has stopped on this machine, where no probe can verify
// that.
//
// While it has a lease, only the runner writes the machine's probe results and releases that lease's locks. So the
// command leaves a file for the runner, and waits until etcd shows the effect. The command succeeds only if a lock was
// released or a probe result cleared, and no fence is pending.
//
// The file counts only while the command holds a ProcessLock on it. Otherwise the file of an interrupted command would
// confirm a later failed stop.
#include <string>

#include "model/hosting/assignments.hpp"
#include "node/host/files.hpp"
#include "node/runner/site_line.hpp"

namespace clus::node {

// Confirms that a resource has stopped on this machine. `name` is a resource's name, or one of the machine's locks,
// whose resource may have been deleted. Throws if the confirmation is not accepted.
void confirm_stopped(const Files& files, const std::string& name);

// Consumes the file that a running `clusnode confirm-stopped` holds for a resource. Returns whether there was one.
bool take_stop_confirmation(const Files& files, const std::string& resource_id);

// Records in the role's history why a resource counts as stopped on this machine, although its stop failed.
Status record_forgiven_stop(SiteLine& site, const model::Assignment& assignment, const std::string& why);

}  // namespace clus::node
