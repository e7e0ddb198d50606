#pragma once

namespace clus::config {

// The prefix of log warnings about node or resource names in the configured scenario that match no object. `clusctl
// run` recognizes these warnings by it, and prints its own instead.
inline constexpr char kScenarioLogTag[] = "[scenario] ";

}  // namespace clus::config
