#pragma once
// While a machine is in a site, only the runner starts the units of its allowlist. A drop-in in /etc makes sure of
// that, also at a boot and without a runner. Functions do nothing without systemd, without root's rights or with
// --root. They print what they change, and throw a Refusal. docs/operations/resources.md
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

// Before a unit is listed: refuses an alias, a wrapper or an ordering cycle, and tells what listing will do to it.
void check_unit(const Files& files, const std::string& name);

// Gives the drop-in to the listed units, and takes it from all others. It stops a unit that gets it and runs outside
// the cluster, takes from the others what an ended runner has left, and finishes an interrupted call. A file with a
// mistake changes nothing. The caller holds Files::permissions_lock().
void sync_listed_units(const Files& files);

void lock_and_sync_listed_units(const Files& files);

// Takes the drop-in from all units, until the daemon's unit starts again.
void release_listed_units(const Files& files);

}  // namespace clus::node
