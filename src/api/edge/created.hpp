#pragma once
// Opens a handle to a newly created object. If that fails for any reason, tries to roll the creation back, because the
// caller sees a failure.
#include "api/edge/guard.hpp"

namespace clus::api {

template <class Open, class TakeBack>
Result<void*> open_created(Open&& open, TakeBack&& take_back) {
  const Result<void*> handle = caught([&]() -> Result<void*> { return open(); });
  if (!handle) (void)caught([&]() -> Status { return take_back(); });
  return handle;
}

}  // namespace clus::api
