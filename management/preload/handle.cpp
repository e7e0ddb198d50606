#include "preload/handle.hpp"

namespace clus::preload {

void HandleCloser::operator()(HANDLE handle) const { CloseHandle(handle); }

Handle file_handle(HANDLE opened) { return Handle(opened == INVALID_HANDLE_VALUE ? nullptr : opened); }

}  // namespace clus::preload
