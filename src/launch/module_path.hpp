#pragma once
// Computes PSModulePath, the search path for PowerShell modules, on Windows. Thread-safe.
#include <string>

namespace clus::launch {

// Returns a PSModulePath in which the module that contains the file `hook` precedes Windows' own modules, so that
// importing FailoverClusters does not load Microsoft's. Earlier entries keep their place. Returns an empty string if
// `hook` is not in a FailoverClusters module folder.
std::string module_path_with(const std::string& hook);

}  // namespace clus::launch
