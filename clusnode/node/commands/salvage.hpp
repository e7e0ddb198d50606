#pragma once
// Gets the state out of a voter whose site has no majority. Failures are thrown.
#include "node/host/settings.hpp"

namespace clus::node {

// Writes a backup of all that its member knows to be committed. The member has to be stopped, and its data stays as it is.
void salvage(const Files& files, const Settings& settings, const Path& backup);

}  // namespace clus::node
