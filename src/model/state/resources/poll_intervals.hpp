#pragma once
// The LooksAlive and IsAlive health check intervals of a resource.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

struct PollIntervals {
  std::uint32_t looks_alive_ms = 0, is_alive_ms = 0;  // 0 disables the check
};

// Returns the health check intervals of the resource with the registry key `key`. An interval that the resource does
// not set comes from its type.
PollIntervals poll_intervals(Transaction& tx, const std::string& cluster_id, const Record& key);

}  // namespace clus::model
