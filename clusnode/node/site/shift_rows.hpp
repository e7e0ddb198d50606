#pragma once
// Helpers with which the daemon and commands handle the runners' leases ("shifts") and allowlist.
#include <string_view>

#include "node/host/files.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

// Returns whether a key belongs to the runners: a lease, renewal, lock, fence request or probe result.
bool is_of_runners(std::string_view key);

// Returns whether this machine has an allowlist, and so needs a runner. Returns true if that cannot be determined.
bool wants_runner(const Files& files);

// Returns the allowlist's modification time, which identifies its version.
std::uint64_t allowlist_time(const Files& files);

// Deletes the closed leases that no runner will replace, with their renewals and readiness reports: those of machines
// that are neither in the site nor expected back after a restore, and that of the machine `without_runner`. Open leases
// and all locks stay.
Status sweep_shifts(store::Store& store, const std::string& without_runner);

}  // namespace clus::node
