using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell.Startup;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>Runs whenever a runspace imports this module.</summary>
public sealed class ModuleInitializer : IModuleAssemblyInitializer
{
    public void OnImport() => LookupListener.Start(always: SimulatedComputer.InSession);
}
