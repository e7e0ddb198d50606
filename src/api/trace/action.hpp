#pragma once
// Records what a program under `clusctl explore` does to computers and roles, which the final cluster state may not
// show.
#include "api/trace/disturbance.hpp"

namespace clus::api::trace {

// Returns the journal record to write if the call takes effect, or null. Reads the cluster, so must run before the
// call.
Json action_of(const PlannedCall& call, const Json& arguments);

}  // namespace clus::api::trace
