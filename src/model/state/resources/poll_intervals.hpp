#pragma once
// How often a resource that is online is checked.
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

struct PollIntervals {
  std::uint32_t looks_alive_ms = 0, is_alive_ms = 0;  // 0: there is no such check
};

// `key` is that of the resource in the registry. One that sets no interval has that of its type.
PollIntervals poll_intervals(Transaction& tx, const std::string& cluster_id, const Record& key);

}  // namespace clus::model
