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
    private static readonly string FolderOfReaders = Folder + "-of-readers";

    private static string[] SearchPath => $"{Environment.GetEnvironmentVariable(Variable)}".Split([Path.PathSeparator], StringSplitOptions.RemoveEmptyEntries);

    // The script may have appended a folder since the last call.
    internal static void Offer()
    {
        if (RuntimeInformation.IsOSPlatform(OSPlatform.Windows)) return;
        var before = SearchPath;
        var wanted = before.Where(each => !IsOurs(each)).Concat(TestFolder.HasReaders ? [FolderOfReaders, Folder] : [Folder]).ToArray();
        if (!wanted.SequenceEqual(before)) Environment.SetEnvironmentVariable(Variable, string.Join($"{Path.PathSeparator}", wanted));
    }

    /// <summary>Returns the first folder of the search path that has this module, or null.</summary>
    internal static string? FolderOf(string module) => Array.Find(SearchPath, folder =>
    {
        var hasIt = false;
        TestFolder.Try(() => hasIt = Directory.Exists(folder) &&
            Directory.EnumerateDirectories(folder).Any(each => Path.GetFileName(each).Equals(module, StringComparison.OrdinalIgnoreCase)));
        return hasIt;
    });

    internal static bool IsPlaceholder(string module) => FolderOf(module) == FolderOfReaders;

    private static bool IsOurs(string folder) => folder == Folder || folder == FolderOfReaders;
}
