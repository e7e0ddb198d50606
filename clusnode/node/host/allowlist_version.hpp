#pragma once
// Detects whether the active resource runner supports newer allowlist keys. An old runner keeps running after a package
// upgrade, and would reject an allowlist with unknown keys.
#include "node/host/files.hpp"

namespace clus::node {

// Returns the lock file by which a resource runner signals that it supports the newer allowlist keys: "health_check",
// and "ends_with_processes" for units.
inline Path newer_keys_lock(const Files& files) { return files.runner_run() / "allowlist-keys-2.lock"; }

}  // namespace clus::node
