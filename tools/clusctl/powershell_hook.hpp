#pragma once

namespace clusctl {

// Gives every PowerShell 7 that is started from now on the commands for simulated computers, such as Restart-Computer,
// without an import. It adds the PowerShell module's startup hook to DOTNET_STARTUP_HOOKS.
//
// The module is the one that belongs to this clusctl, or else the first in PSModulePath. Without any, nothing is set,
// because no .NET program starts while that variable names a missing file.
void hook_powershell();

}  // namespace clusctl
