#pragma once
// Walks the stack to find the call site of an API call in the calling program.
#include "api/trace/record.hpp"

namespace clus::api::trace {

// Returns the `module` and `offset` of the first stack frame outside clusapi, resutils and COM. Returns null if that
// frame belongs to no file, or to an interpreter.
Json native_caller();

}  // namespace clus::api::trace
