#pragma once
// An owned handle of the kernel.
#include <windows.h>

#include <memory>

namespace clus::preload {

struct HandleCloser {
  void operator()(HANDLE handle) const;
};
using Handle = std::unique_ptr<void, HandleCloser>;

// Takes ownership of the result of CreateFileW. The handle is null if that failed.
Handle file_handle(HANDLE opened);

}  // namespace clus::preload
