#pragma once
// Ensures that only the runner starts the systemd units in the allowlist while the machine is in a site. A drop-in in
// /etc enforces this, even at boot or without a runner. The functions do nothing without systemd, without root
// privileges, or with --root. They print their changes, and throw a Refusal on failure. See
// docs/operations/resources.md.
#include <set>
#include <string>
#include <vector>

#include "node/host/files.hpp"

namespace clus::node {

// Validates a unit for the allowlist, and prints the effects of allowing it. Rejects an alias, a wrapper, an ordering
// cycle and unmanaged dependencies. `listed` already includes the unit.
void check_unit(const Files& files, const std::string& name, const std::set<std::string>& listed);

// Returns a warning for each mount or service that the unit pulls in outside the cluster's control.
std::vector<std::string> dangers_of_unit(const Files& files, const std::string& name,
                                         const std::set<std::string>& listed);

// Installs the restricting drop-in for the allowlist's units and their unmanaged mounts, and removes it from all other
// units. Stops a newly restricted unit that runs outside the cluster, removes a dead runner's drop-ins from unlisted
// units, and completes an interrupted call. An invalid allowlist changes nothing. The caller must hold
// Files::permissions_lock().
void sync_listed_units(const Files& files);

void lock_and_sync_listed_units(const Files& files);

// Removes the restricting drop-in from all units. The next start of the daemon's unit restores it.
void release_listed_units(const Files& files);

}  // namespace clus::node
