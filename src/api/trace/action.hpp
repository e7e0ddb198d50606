#pragma once
// Describes the API calls that shut a computer down, stop its cluster service, or create a role or take it offline.
// `clusctl explore` checks these calls for harm that the final cluster state may not show.
#include "api/trace/disturbance.hpp"

namespace clus::api::trace {

// Returns a record for `clusctl explore` if the call would shut a computer down, stop its cluster service, create a
// role or take a running one offline; otherwise null. Reads the cluster's prior state, so must run before the call.
Json action_of(const PlannedCall& call, const Json& arguments);

}  // namespace clus::api::trace
