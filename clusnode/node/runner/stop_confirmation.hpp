#pragma once
// `clusnode confirm-stopped`: root says that a resource does not run on this machine, where no probe can tell.
//
// Only the runner writes the machine's findings and frees its locks. So the command leaves a file for it, and waits
// until the site shows the result. It succeeds only if it has freed a lock or ended a finding, and no fence is pending.
#include <string>

#include "model/hosting/assignments.hpp"
#include "node/host/files.hpp"
#include "node/runner/site_line.hpp"

namespace clus::node {

// `name` is that of a resource, or of a lock of this machine, whose resource may be gone. Throws a Refusal.
void confirm_stopped(const Files& files, const std::string& name);

// Removes root's confirmation for a resource, and returns whether there was one.
bool take_stop_confirmation(const Files& files, const std::string& resource_id);

// Adds to the role's history why a resource counts as stopped on this machine, although its stop failed.
Status record_forgiven_stop(SiteLine& site, const model::Assignment& assignment, const std::string& why);

}  // namespace clus::node
