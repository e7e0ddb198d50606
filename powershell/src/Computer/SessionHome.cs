using System;
using System.Collections;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell.Startup;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Sets a simulated remote session's home folder to the simulated computer's profile folder, to protect the user's real home folder.
/// </summary>
internal sealed class SessionHome
{
    // The prefix of the variables that preserve the caller's original values, such as HOME, with which the library expands configured
    // paths. See src/config/environment.cpp.
    private const string CallerPrefix = "CLUSCTL_CALLER_";

    // The script that redirects the profile variables on Windows. It runs after PowerShell has started, because startup needs the original
    // values to find the user's modules and settings.
    private const string ScriptOnWindows = "$args[0].GetEnumerator() | ForEach-Object { [Environment]::SetEnvironmentVariable($_.Key, $_.Value) }; " +
        "Set-Variable HOME $env:USERPROFILE -Scope Global -Force; (Get-PSProvider FileSystem).Home = $env:USERPROFILE";

    private readonly string drive;

    // The environment variables to change in the session. A null value removes the variable.
    private readonly Dictionary<string, string?> changes;

    internal SessionHome(string computer)
    {
        drive = TestFolder.DriveIn(TestFolder.Current ?? TestInterface.Send(string.Empty, "store folder").Member("folder")!, computer);
        foreach (var folder in ProfileFolders.All.Select(each => each.Folder).Append(TestFolder.Documents))
        {
            TestFolder.Try(() => Directory.CreateDirectory(PathOf(folder)));
        }

        changes = Library.OnWindows ? ChangesOnWindows() : ChangesOnLinux(computer);
    }

    /// <summary>Prepares the environment variables for the session's PowerShell process, before that process starts.</summary>
    internal void BeforeStart(IDictionary<string, string> variables)
    {
        foreach (var name in changes.Keys.Where(name => !variables.ContainsKey(CallerPrefix + name)))
        {
            variables[CallerPrefix + name] = ':' + TestFolder.Variable(name);
        }

        if (Library.OnWindows) return;
        if (!SimulatedComputer.InSession) KeepOwnModules(variables);
        foreach (var change in changes)
        {
            if (change.Value is null) variables.Remove(change.Key);
            else variables[change.Key] = change.Value;
        }
    }

    internal void AfterStart(System.Management.Automation.PowerShell shell)
    {
        if (Library.OnWindows)
        {
            shell.Commands.Clear();
            shell.AddScript(ScriptOnWindows).AddArgument(new Hashtable(changes)).Invoke();
        }

        if (!Directory.Exists(PathOf(TestFolder.Documents))) return;
        shell.Commands.Clear();
        shell.AddCommand("Set-Location").AddParameter("LiteralPath", PathOf(TestFolder.Documents)).Invoke();
    }

    // Adds the user's own module folder to PSModulePath. PowerShell normally adds it at startup, but would not find it once HOME is
    // redirected.
    private static void KeepOwnModules(IDictionary<string, string> variables)
    {
        var home = TestFolder.Variable("HOME") ?? Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        var own = Path.Combine(TestFolder.Variable("XDG_DATA_HOME") ?? Path.Combine(home, ".local/share"), "powershell", "Modules");
        var searched = $"{TestFolder.Variable("PSModulePath")}".Split([':'], StringSplitOptions.RemoveEmptyEntries);
        if (Path.IsPathRooted(own) && !searched.Contains(own)) variables["PSModulePath"] = string.Join(":", searched.Prepend(own));
    }

    private string PathOf(string folder) => Path.GetFullPath(Path.Combine(drive, folder));

    private Dictionary<string, string?> ChangesOnWindows()
    {
        var profile = PathOf(TestFolder.Profile);
        var root = Path.GetPathRoot(profile).TrimEnd(Path.DirectorySeparatorChar);
        var all = new Dictionary<string, string?> { ["HOMEDRIVE"] = root, ["HOMEPATH"] = profile.Substring(root.Length) };
        foreach (var (names, folder) in ProfileFolders.All)
        {
            foreach (var name in names.Split(' ')) all[name.ToUpperInvariant()] = PathOf(folder);
        }

        return all;
    }

    // Returns the environment changes for a session on Linux. Windows-style variables, such as USERPROFILE, are left to NodeFolders.
    private Dictionary<string, string?> ChangesOnLinux(string computer)
    {
        var all = new Dictionary<string, string?>
        {
            ["HOME"] = PathOf(TestFolder.Profile),
            ["XDG_CACHE_HOME"] = null,
            ["XDG_CONFIG_HOME"] = null,
            ["XDG_DATA_HOME"] = null,
            ["XDG_STATE_HOME"] = null,

            // Disable PowerShell's module analysis cache. It is saved seconds later, which would recreate the folder of a finished test.
            ["PSModuleAnalysisCachePath"] = "/dev/null",
        };

        // Put TMPDIR inside the state folder, because a session is killed at its end, and leaves the pipes of .NET and PowerShell behind.
        if (TestFolder.OnComputer(computer, "../tmp") is { } temporary) all["TMPDIR"] = temporary;
        return all;
    }
}
