using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Imports FailoverClusters.Computer into the runspace of this thread, just before it first needs one of its commands.
/// A process can load only one build of the module, so waiting lets a script import the copy of its choice.
/// </summary>
public static class ComputerModule
{
    /// <summary>Marks the processes of a session on a simulated computer. Its value is the folder of the caller's module.</summary>
    public const string SessionVariable = "CLUSAPI_REMOTE_SESSION";

    private const string Name = "FailoverClusters.Computer";

    private static readonly HashSet<string> Triggers = new(ReadCommands().Append("Get-Command"), StringComparer.OrdinalIgnoreCase);

    /// <summary>The $ExecutionContext of this thread's runspace. The public way to it fails while a pipeline runs.</summary>
    public static EngineIntrinsics? Engine => RunningScript.Member(RunningScript.Context, "EngineIntrinsics") as EngineIntrinsics;

    /// <summary>Returns a cmdlet of the module, even a hidden one. Null: there is none, or the runspace has not imported it.</summary>
    public static CommandInfo? Find(string cmdlet) =>
        Engine?.InvokeCommand.GetCommands($@"{Name}\{cmdlet}", CommandTypes.Cmdlet, nameIsPattern: false).FirstOrDefault();

    internal static void ImportFor(string command)
    {
        if (Engine?.InvokeCommand is not { } commands) return;

        // In a session, the module checks every command.
        if (Environment.GetEnvironmentVariable(SessionVariable) is null && !IsTrigger(commands, command)) return;
        if (!IsImported) ImportNow();
    }

    /// <summary>On Linux, the module also has the registry.</summary>
    internal static void ImportIfRegistryIsMentioned()
    {
        if (Path.DirectorySeparatorChar == '/' && !IsImported && RunningScript.Mentions("HKLM", "HKEY_LOCAL_MACHINE")) ImportNow();
    }

    private static bool IsImported => Find("Restart-Computer") != null;

    private static void ImportNow()
    {
        // An execution policy can block the module's script, but not its assembly.
        var path = Path.Combine(FindFolder(), Name);
        if (Import(path + ".psd1") is { } failure && Import("Microsoft.PowerShell.Management", path + ".dll") != null)
        {
            Engine?.Host.UI?.WriteWarningLine($"{Name} cannot be loaded, so commands act on real computers. {failure}");
        }
    }

    private static bool IsTrigger(CommandInvocationIntrinsics commands, string command)
    {
        const int longestChain = 16; // Aliases can form a circle.
        for (var step = 0; step < longestChain; step++)
        {
            if (Triggers.Contains(command.Substring(command.LastIndexOf('\\') + 1))) return true;
            if (command.IndexOfAny(['/', '\\', ':']) >= 0) break;
            if (commands.GetCommands(command, CommandTypes.Alias, nameIsPattern: false).FirstOrDefault() is not AliasInfo alias) break;
            command = alias.Definition;
        }

        return false;
    }

    /// <summary>Returns the reason of a failure, or null.</summary>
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

    // Prefers the copy that the script or its caller has loaded, and then the one that it would load by name.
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
