using System;
using System.IO;
using System.Linq;
using System.Runtime.InteropServices;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Scripts import modules such as ServerManager and Hyper-V by name. Linux lacks them, although we supply commands of theirs. So a
/// test gets empty modules of those names, at the end of the search path, where they hide none of the user's.
/// </summary>
internal static class WindowsModules
{
    private const string Variable = "PSModulePath";

    private static readonly string Folder = Path.Combine(Path.GetDirectoryName(typeof(WindowsModules).Assembly.Location), "placeholders");

    private static string[] SearchPath => $"{Environment.GetEnvironmentVariable(Variable)}".Split([Path.PathSeparator], StringSplitOptions.RemoveEmptyEntries);

    // The script may have appended a folder since the last call.
    internal static void Offer()
    {
        if (RuntimeInformation.IsOSPlatform(OSPlatform.Windows) || SearchPath.LastOrDefault() == Folder) return;
        Environment.SetEnvironmentVariable(Variable, string.Join($"{Path.PathSeparator}", SearchPath.Where(each => each != Folder).Append(Folder)));
    }

    internal static bool IsPlaceholder(string module) => Array.Find(SearchPath, each => Directory.Exists($"{each}/{module}")) == Folder;
}
