#pragma once
// A Windows kernel handle that closes itself.
#include <windows.h>

#include <memory>

namespace clus::preload {

struct HandleCloser {
  void operator()(HANDLE handle) const;
};
using Handle = std::unique_ptr<void, HandleCloser>;

// Takes ownership of the result of CreateFileW. INVALID_HANDLE_VALUE becomes a null Handle.
Handle file_handle(HANDLE opened);

}  // namespace clus::preload
