#pragma once
// Finds the installed PowerShell module. These functions only read files and environment variables. Thread-safe.
#include "launch/children.hpp"

namespace clus::launch {

// Returns the path of the PowerShell module's .NET startup hook. Listed in DOTNET_STARTUP_HOOKS, the hook gives every
// PowerShell 7 the commands for simulated computers, such as Restart-Computer, without an import.
//
// Prefers the module installed with clusctl, then the first in PowerShell's search path. Returns an empty string if the
// variable already has the hook, or if there is no module: a missing hook file stops every .NET program from starting.
std::string missing_powershell_hook(const Installation& installation);

// Returns whether DOTNET_STARTUP_HOOKS already has the module's startup hook, or the hook can be found and added.
bool has_powershell_hook(const Installation& installation);

}  // namespace clus::launch
