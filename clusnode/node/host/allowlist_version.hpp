#pragma once
// Detects whether the active runner supports newer allowlist keys. A runner outlives a package upgrade, and rejects an
// allowlist with unknown keys.
#include "node/host/files.hpp"

namespace clus::node {

// Returns the lock file that a runner holds if it supports "health_check", and "ends_with_processes" for units.
inline Path newer_keys_lock(const Files& files) { return files.runner_run() / "allowlist-keys-2.lock"; }

}  // namespace clus::node
