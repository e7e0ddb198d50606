#pragma once
// Records a crash of this process in the journal of `clusctl explore`, because the parent process may hide the crash.
//
//   - The program's own handlers still run, and the process ends as it otherwise would.
//   - Runtimes survive some signals, such as a null reference in .NET. So the record is withdrawn if the program's
//     handler recovers from a signal other than SIGABRT, or if the process exits normally.
//   - A handler that the program installs later hides the crash, unless it calls or restores the previous handler.
// ExploredProcess installs and removes the handlers. They run on the crashing thread, and neither allocate nor lock.
#include <string>

namespace clus::api::trace {

// Installs handlers that record a crash in `journal`. The child of a fork must call this function again.
void watch_for_crash(const std::string& journal);
void end_crash_watch();

}  // namespace clus::api::trace
