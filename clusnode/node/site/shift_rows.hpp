#pragma once
// Helpers for the allowlist, and for the stored lease ("shift") under which each machine's runner runs resources.
#include <string_view>

#include "node/host/files.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

// Returns whether a key holds the state of running resources: a lease, renewal, lock, fence request or probe result.
bool is_of_runners(std::string_view key);

// Returns whether this machine has an allowlist, and so needs the process that runs resources. True if unknown.
bool wants_runner(const Files& files);

// Returns the allowlist's modification time, which identifies its version.
std::uint64_t allowlist_time(const Files& files);

// Deletes obsolete closed leases, with their renewals and readiness reports. A lease is obsolete if its machine is
// `without_runner`, or is neither in the site nor expected back after a restore. Open leases and all locks stay.
Status sweep_shifts(store::Store& store, const std::string& without_runner);

}  // namespace clus::node
