#pragma once
#include <windows.h>

#include <memory>

namespace clus::preload {

struct HandleCloser {
  void operator()(HANDLE handle) const { CloseHandle(handle); }
};
using Handle = std::unique_ptr<void, HandleCloser>;

// Takes ownership of the result of CreateFileW. The handle is null if that failed.
inline Handle file_handle(HANDLE opened) { return Handle(opened == INVALID_HANDLE_VALUE ? nullptr : opened); }

}  // namespace clus::preload
