using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Imports FailoverClusters.Computer into the current runspace, just before the script first needs one of its commands. A process can load
/// only one build of the module, so the delay lets a script import the copy of its choice.
/// </summary>
public static class ComputerModule
{
    /// <summary>
    /// The environment variable that marks a process as part of a simulated remote session. Its value is the caller's module folder.
    /// </summary>
    public const string SessionVariable = "CLUSAPI_REMOTE_SESSION";

    private const string Name = "FailoverClusters.Computer";

    private static readonly HashSet<string> Triggers = new(ReadCommands().Append("Get-Command"), StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// The $ExecutionContext of this thread's runspace. It is read by reflection, because the public API fails while a pipeline runs.
    /// </summary>
    public static EngineIntrinsics? Engine => RunningScript.Member(RunningScript.Context, "EngineIntrinsics") as EngineIntrinsics;

    /// <summary>
    /// Returns a cmdlet of FailoverClusters.Computer, even if another command hides it. Null if the cmdlet is unknown, or the module is not
    /// imported.
    /// </summary>
    public static CommandInfo? Find(string cmdlet) =>
        Engine?.InvokeCommand.GetCommands($@"{Name}\{cmdlet}", CommandTypes.Cmdlet, nameIsPattern: false).FirstOrDefault();

    internal static void ImportFor(string command)
    {
        if (Engine?.InvokeCommand is not { } commands) return;

        // Outside a remote session, import the module only for its own commands. In a session, always import it, because it provides the
        // node's registry.
        if (Environment.GetEnvironmentVariable(SessionVariable) is null && !IsTrigger(commands, command)) return;
        if (!IsImported) ImportNow();
    }

    /// <summary>
    /// On Linux, imports FailoverClusters.Computer if the script mentions HKLM, because that module provides the simulated registry drive.
    /// </summary>
    internal static void ImportIfRegistryIsMentioned()
    {
        if (Path.DirectorySeparatorChar == '/' && !IsImported && RunningScript.Mentions("HKLM", "HKEY_LOCAL_MACHINE")) ImportNow();
    }

    private static bool IsImported => Find("Restart-Computer") != null;

    private static void ImportNow()
    {
        // Try the module's manifest first, and fall back to its DLL, because an execution policy can block scripts but not assemblies.
        var path = Path.Combine(FindFolder(), Name);
        if (Import(path + ".psd1") is { } failure && Import("Microsoft.PowerShell.Management", path + ".dll") != null)
        {
            Engine?.Host.UI?.WriteWarningLine($"{Name} cannot be loaded, so commands act on real computers. {failure}");
        }
    }

    private static bool IsTrigger(CommandInvocationIntrinsics commands, string command)
    {
        const int longestChain = 16; // Limits how many aliases are followed, because aliases can form a cycle.
        for (var step = 0; step < longestChain; step++)
        {
            if (Triggers.Contains(command.Substring(command.LastIndexOf('\\') + 1))) return true;
            if (command.IndexOfAny(['/', '\\', ':']) >= 0) break;
            if (commands.GetCommands(command, CommandTypes.Alias, nameIsPattern: false).FirstOrDefault() is not AliasInfo alias) break;
            command = alias.Definition;
        }

        return false;
    }

    /// <summary>Imports modules globally into the current runspace. Returns null on success, and otherwise the error message.</summary>
    private static string? Import(params string[] modules)
    {
        try
        {
            using var shell = System.Management.Automation.PowerShell.Create(RunspaceMode.CurrentRunspace);
            shell.AddCommand(@"Microsoft.PowerShell.Core\Import-Module").AddParameter("Name", modules).AddParameter("Global")
                .AddParameter("Verbose", false).AddParameter("ErrorAction", ActionPreference.Stop).Invoke();
            return null;
        }
        catch (RuntimeException failure)
        {
            return failure.Message;
        }
    }

    // Returns the folder from which to import the module. Prefers a copy that the script or the session's caller has loaded, then
    // PSModulePath, then this assembly's folder.
    private static string FindFolder() => AppDomain.CurrentDomain.GetAssemblies()
        .Where(each => each.GetName().Name == "FailoverClusters").Select(each => Path.GetDirectoryName(each.Location))
        .Concat(Environment.GetEnvironmentVariable(SessionVariable) is { } ofCaller ? [ofCaller] : [])
        .Concat($"{Environment.GetEnvironmentVariable("PSModulePath")}".Split([Path.PathSeparator], StringSplitOptions.RemoveEmptyEntries)
            .Select(each => each + "/FailoverClusters"))
        .FirstOrDefault(folder => File.Exists($"{folder}/{Name}.psd1")) ?? Path.GetDirectoryName(typeof(ComputerModule).Assembly.Location);

    private static IEnumerable<string> ReadCommands()
    {
        using var manifest = new StreamReader(typeof(ComputerModule).Assembly.GetManifestResourceStream("manifest"));
        return Regex.Matches(manifest.ReadToEnd(), @"'(\w+-\w+)'").Cast<Match>().Select(each => each.Groups[1].Value);
    }
}
