#pragma once
// Notes in the journal of `clusctl explore` that this process crashes, because its parent may not pass that on.
//
//   - The handlers of the program still run, and the process ends as it would have.
//   - Runtimes survive some signals, such as that of a null reference in .NET. So a note is withdrawn when the program's
//     handler returns and has changed nothing, and it does not count if the process exits normally.
//   - A handler that the program installs later hides the crash, unless it calls or restores the one before it.
// ExploredProcess begins and ends the one watch of a process. Handlers run on the crashing thread, and neither
// allocate nor lock.
#include <string>

namespace clus::api::trace {

// The child of a fork is watched only after it has called this, too.
void watch_for_crash(const std::string& journal);
void end_crash_watch();

}  // namespace clus::api::trace
