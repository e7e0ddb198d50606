#pragma once
// Read-only queries that explain a group or resource: whether it will reach a state, and its last failure and move.
// They fail with refusal::kGroupGone or refusal::kResourceGone if the object was deleted.
#include <cstdint>
#include <string>

#include "model/hosting/prospects.hpp"

namespace clus::model {

struct GroupOrResource {
  bool is_resource = false;
  std::string id;
};

Result<Prospect> prospect_of(Context context, const std::string& cluster_id, const GroupOrResource& object, Goal goal);

// What to explain about a group or resource. The values match CLUSAPI_EXPLAIN_*.
enum class Topic : std::uint32_t { Wait = 0, LastFailure = 1, LastMove = 2 };

struct Explanation {
  std::string text;        // empty if there is nothing to report
  std::int64_t at_ms = 0;  // the time of the event; the current time for Topic::Wait
};

// Explains what an object is waiting for, or its last failure or move. A group reports the latest failure among its
// resources, and a resource reports its group's last move.
Result<Explanation> explanation_of(Context context, const std::string& cluster_id, const GroupOrResource& object,
                                   Topic topic);

}  // namespace clus::model
