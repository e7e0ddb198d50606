#pragma once
// Keeps the private properties of real resources, such as an agent's password, from ordinary local users. Every machine
// of a site holds them in its local replica, and each node in its allowlist.
#include "node/host/settings.hpp"
#include "store/store.hpp"

namespace clus::node {

// Takes the right to read the allowlist, and its saved original, from all but their owner. Ignores errors.
void protect_allowlist(const Files& files) noexcept;

// Returns whether this machine, or any machine that it has seen in its site, has a runner.
bool holds_secrets(const Files& files);

// Closes the daemon's runtime folder to all but the daemon's group once `site` has a runner, unless --group has named
// another group. Records that for holds_secrets(). Throws on failure.
void close_if_site_has_runner(const Files& files, const Settings& settings, store::Store& site);

}  // namespace clus::node
