#pragma once
// While a machine is in a site, only the runner starts the units of its allowlist. A drop-in in /etc makes sure of
// that, also at a boot and without a runner. Functions do nothing without systemd, without root's rights or with
// --root. They print what they change, and throw a Refusal. docs/operations/resources.md
#include <set>
#include <string>
#include <vector>

#include "node/host/files.hpp"

namespace clus::node {

// Before a unit is listed: refuses an alias, a wrapper, an ordering cycle or a danger, and tells what listing will do to
// it. `listed` has it already.
void check_unit(const Files& files, const std::string& name, const std::set<std::string>& listed);

// Returns a text for each mount or service that the unit starts outside the cluster's control.
std::vector<std::string> dangers_of_unit(const Files& files, const std::string& name,
                                         const std::set<std::string>& listed);

// Gives the drop-in to the listed units and to such mounts, and takes it from all others. It stops a listed unit that
// gets it and runs outside the cluster, takes from the others what an ended runner has left, and finishes an interrupted
// call. A file with a mistake changes nothing. The caller holds Files::permissions_lock().
void sync_listed_units(const Files& files);

void lock_and_sync_listed_units(const Files& files);

// Takes the drop-in from all units, until the daemon's unit starts again.
void release_listed_units(const Files& files);

}  // namespace clus::node
