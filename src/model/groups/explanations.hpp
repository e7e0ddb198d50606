#pragma once
// What a program that waits for a group or a resource, or shows one, is told about it. Nothing here writes. Errors:
// refusal::kGroupGone, refusal::kResourceGone.
#include <cstdint>
#include <string>

#include "model/hosting/prospects.hpp"

namespace clus::model {

struct GroupOrResource {
  bool is_resource = false;
  std::string id;
};

Result<Prospect> prospect_of(Context context, const std::string& cluster_id, const GroupOrResource& object, Goal goal);

// The numbers are those of CLUSAPI_EXPLAIN_*.
enum class Topic : std::uint32_t { Wait = 0, LastFailure = 1, LastMove = 2 };

struct Explanation {
  std::string text;        // empty: there is nothing to tell
  std::int64_t at_ms = 0;  // when it happened; of a wait: now
};

// The last failure of a group is the latest one of its resources. The last move of a resource is that of its group.
Result<Explanation> explanation_of(Context context, const std::string& cluster_id, const GroupOrResource& object,
                                   Topic topic);

}  // namespace clus::model
