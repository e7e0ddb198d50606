#pragma once
// Finds the code that has called the library.
#include "api/trace/record.hpp"

namespace clus::api::trace {

// Returns the `module` and the `offset` of the first frame outside clusapi, resutils and COM. Null: that code has no
// file, or only makes calls for an interpreter.
Json native_caller();

}  // namespace clus::api::trace
