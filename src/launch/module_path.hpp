#pragma once
// The search path for PowerShell modules on Windows. Threads: any.
#include <string>

namespace clus::launch {

// Returns a PSModulePath in which the module of this hook comes before Windows' own modules, so that importing
// FailoverClusters does not load Microsoft's. The user's folders before those keep their place. Empty: it needs no change.
std::string module_path_with(const std::string& hook);

}  // namespace clus::launch
