#pragma once
// Finds the installed PowerShell module. These functions only read files and environment variables. Thread-safe.
#include "launch/children.hpp"

namespace clus::launch {

// Returns the path to add to DOTNET_STARTUP_HOOKS, so that every PowerShell 7 gets our simulated commands, such as
// Restart-Computer, without an import.
//
// Prefers the PowerShell module installed with clusctl, then the first in PowerShell's search path. Returns an empty
// string if the variable already lists the hook DLL, or if that DLL is not found: listing a missing hook stops every
// .NET program from starting.
std::string missing_powershell_hook(const Installation& installation);

// Returns whether DOTNET_STARTUP_HOOKS already has the module's startup hook, or the hook can be found and added.
bool has_powershell_hook(const Installation& installation);

}  // namespace clus::launch
