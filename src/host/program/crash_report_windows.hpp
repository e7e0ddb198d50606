#pragma once
// Reports where a resource DLL crashed.

namespace clus::host {

// Makes an unhandled exception print its code and call stack to standard error, and end the process with that code.
// Suppresses the error dialog and the just-in-time debugger, which would keep the process alive.
void install_crash_handler();

}  // namespace clus::host
