using System;
using Microsoft.FailoverClusters.PowerShell;
using Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// .NET calls this class, by its name and outside any namespace, before the Main of every program whose DOTNET_STARTUP_HOOKS lists
/// this assembly. `clusctl run` and the fixtures set that variable. A program without PowerShell loads nothing more.
/// </summary>
internal static class StartupHook
{
    public static void Initialize()
    {
        var assemblies = AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") as string;
        if (assemblies?.Contains("System.Management.Automation.dll") != true) return;
        foreach (var spelling in NameVariable.Spellings) Environment.SetEnvironmentVariable(spelling, Environment.GetEnvironmentVariable(NameVariable.Name));
        NodeFolders.Update();
        LookupListener.Start(always: true);
    }
}
