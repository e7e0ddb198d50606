#pragma once
// A runner outlives the upgrade of its package, and rejects an allowlist with keys that it does not know.
#include "node/host/files.hpp"

namespace clus::node {

// Held by a runner that knows "health_check", and "ends_with_processes" of a unit.
inline Path newer_keys_lock(const Files& files) { return files.runner_run() / "allowlist-keys-2.lock"; }

}  // namespace clus::node
