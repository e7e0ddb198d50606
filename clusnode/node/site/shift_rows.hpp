#pragma once
// The rows of runners, as far as the site's own commands and daemons deal with them.
#include <string_view>

#include "node/host/files.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

// Returns whether this is the key of a shift, a renewal, a lock, a fence request or the probes of agents.
bool is_of_runners(std::string_view key);

// Returns whether root's file is on this machine. In doubt it is.
bool wants_runner(const Files& files);

// Returns what tells one version of that file from the next.
std::uint64_t allowlist_time(const Files& files);

// Deletes the closed shifts that no runner will follow, with their renewals: those of machines that are not in the site
// or expected back after a restore, and that of `without_runner`, if it names a machine. Open shifts and all locks stay.
Status sweep_shifts(store::Store& store, const std::string& without_runner);

}  // namespace clus::node
