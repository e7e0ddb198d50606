#pragma once
// What has been made and cannot be handed out, for want of memory, is taken back: the caller is told that it is not there.
#include "api/edge/guard.hpp"

namespace clus::api {

template <class Open, class TakeBack>
Result<void*> open_created(Open&& open, TakeBack&& take_back) {
  const Result<void*> handle = caught([&]() -> Result<void*> { return open(); });
  if (!handle) (void)caught([&]() -> Status { return take_back(); });
  return handle;
}

}  // namespace clus::api
