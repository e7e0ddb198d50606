#pragma once
// Computes PSModulePath, the search path for PowerShell modules, on Windows. Thread-safe.
#include <string>

namespace clus::launch {

// Returns a PSModulePath that lists our FailoverClusters module just before Windows' own modules, so that PowerShell
// does not import Microsoft's. `hook` is the path of a file in our module. Returns an empty string if that file is not
// in a FailoverClusters folder.
std::string module_path_with(const std::string& hook);

}  // namespace clus::launch
