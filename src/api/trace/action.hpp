#pragma once
// What a call of an explored program does to computers and roles. The end of a run may show no trace of that.
#include "api/trace/disturbance.hpp"

namespace clus::api::trace {

// Returns the line of the journal that holds if the call takes effect, or null. It reads the cluster before the call.
Json action_of(const PlannedCall& call, const Json& arguments);

}  // namespace clus::api::trace
