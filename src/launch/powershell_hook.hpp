#pragma once
// Finds the installed PowerShell module. These functions only read files and variables. Threads: any.
#include "launch/children.hpp"

namespace clus::launch {

// Returns the PowerShell module's startup hook. In DOTNET_STARTUP_HOOKS, it gives every PowerShell 7 the commands for
// simulated computers, such as Restart-Computer, without an import.
//
// The module is the one that belongs to clusctl, or else the first that PowerShell finds. The result is empty if that variable
// has the hook already, or there is no module: no .NET program starts while it names a missing file.
std::string missing_powershell_hook(const Installation& installation);

// Returns whether the variable has the hook, or will get it.
bool has_powershell_hook(const Installation& installation);

}  // namespace clus::launch
