#pragma once
// Reports where a resource DLL crashed.

namespace clus::host {

// From now on an unhandled exception prints its code and call stack to standard error, and ends the process with that
// code. No dialog and no just-in-time debugger may keep the process alive.
void install_crash_handler();

}  // namespace clus::host
