#pragma once
// Extracts the site's state from a voter's etcd data when there is no majority. Failures are thrown.
#include "node/host/settings.hpp"

namespace clus::node {

// Writes a backup of everything that the local etcd member knows to be committed. The member must be stopped; its data
// is not modified.
void salvage(const Files& files, const Settings& settings, const Path& backup);

}  // namespace clus::node
