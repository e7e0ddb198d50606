#pragma once

namespace clus::config {

// Marks the log's warnings about unmatched names of the scenario, which `clusctl run` replaces with its own.
inline constexpr char kScenarioLogTag[] = "[scenario] ";

}  // namespace clus::config
