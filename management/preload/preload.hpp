#pragma once
// Makes a new Windows process load our libraries instead of those in System32, as LD_PRELOAD would on Linux.
//
// The loader resolves a DLL name to a module that is already loaded before it searches any folder. So it is enough to
// load ours first, by full path. Only the memory of the new process changes, before its first instruction.
//
//   clusctl run --preload()--> command --preload(), in clusapi_preload.dll--> its children --> ...
//                                  '--> cluspreload.exe of the other architecture --preload()--> such a child
#include <windows.h>

#include <string>

namespace clus::preload {

// Preloads the libraries of `folder` into a process that the caller created suspended. `thread` is its initial thread.
// If that fails, refuses to start the process.
void preload(HANDLE process, HANDLE thread, const std::wstring& folder);

// Terminates a process that has not reached its entry point, with exit status 126, and reports why (see report.hpp).
void refuse_to_start(HANDLE process, const std::wstring& obstacle);

// Returns whether a process has the pointer size of this one.
bool has_own_architecture(HANDLE process);

// Turns off this process's CreateProcess hook, if it has one. A nested `clusctl run` calls this, because it preloads
// its child itself.
void stop_inherited_preloading();

}  // namespace clus::preload
