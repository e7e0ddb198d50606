using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using Microsoft.FailoverClusters.PowerShell.Startup;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Runs when a runspace imports this module. It installs a hook that can replace the result of each command lookup.
/// </summary>
public sealed class ModuleInitializer : IModuleAssemblyInitializer
{
    public void OnImport()
    {
        // Subscribe first, so that the guard of LookupListener sees the replaced command.
        var commands = ComputerModule.Engine?.InvokeCommand;
        if (commands != null) commands.PostCommandLookupAction = commands.PostCommandLookupAction - AfterLookup + AfterLookup;
        LookupListener.Start(always: SimulatedComputer.InSession);
        if (ComputerModule.Engine is not { } engine) return;
        ClusterRegistryProvider.AddUnderWindowsName(engine.SessionState);
        if (RunningScript.Member(RunningScript.Context, "TypeTable") is TypeTable types) UnsimulatedProperties.Register(types);
    }

    private static void AfterLookup(object sender, CommandLookupEventArgs lookup)
    {
        var found = (lookup.Command as AliasInfo)?.ResolvedCommand ?? lookup.Command;
        if (Replacement(lookup.CommandName, found) is { } ours) lookup.Command = ours;
    }

    // Returns our cmdlet if a lookup has found its namesake in ServerManager, which hides ours once a script imports it. Otherwise null. An
    // alias cannot do this, because it would also override a user's stub.
    private static CommandInfo? Replacement(string asked, CommandInfo found) =>
        !SimulatedComputer.Same(found.ModuleName, FeatureCommand.ServerManager) || asked.Contains('\\') ? null : ComputerModule.Find(found.Name);
}
