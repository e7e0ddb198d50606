#pragma once

namespace clus::config {

// Prefix of the log warnings about configured faults that name an unknown node or resource. `clusctl run` uses the
// prefix to filter these warnings out, and prints its own.
inline constexpr char kScenarioLogTag[] = "[scenario] ";

}  // namespace clus::config
