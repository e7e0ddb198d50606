using System;
using System.IO;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Locates the running test's state folder, and the folders in it that represent the drives of simulated computers.</summary>
internal static class TestFolder
{
    internal const string SharedStorage = "ClusterStorage";
    internal const string Profile = "Users/Administrator", Documents = Profile + "/Documents", Temporary = Profile + "/AppData/Local/Temp";
    internal const string Reports = "Windows/Cluster/Reports";

    private const string Computers = "computers";

    /// <summary>Whether the stand-ins for Windows commands, aliases and folders are enabled. CLUSAPI_READERS=0 turns them off.</summary>
    internal static bool HasReaders => Variable("CLUSAPI_READERS") != "0";

    /// <summary>The full path of the running test's state folder, from CLUSAPI_STATE_DIR. Null outside a test.</summary>
    internal static string? Current => Variable("CLUSAPI_STATE_DIR") is not { } state ? null
        : state[0] is '~' or '$' or '%' ? Expanded(state) : Directory.Exists(state) ? Path.GetFullPath(state) : null;

    internal static string? Variable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    /// <summary>
    /// Returns the folder that represents a simulated computer's C: drive, by default the local computer's. Returns null unless the process
    /// runs as a simulated computer, under `clusctl run`, or in a test fixture.
    /// </summary>
    internal static string? DriveOf(string? computer)
    {
        var local = Variable("CLUSAPI_COMPUTER_NAME");
        if ((local ?? Variable("CLUSCTL_PROGRAM")) is null || Current is not { } state) return null;
        return DriveIn(state, computer ?? local);
    }

    internal static string DriveIn(string state, string? computer) =>
        Path.Combine(state, Computers, computer?.Split('.')[0].ToUpperInvariant().Replace('/', '_') ?? "localhost", "C");

    /// <summary>
    /// Creates a folder on a simulated computer's C: drive, and returns its real path. Returns null outside a test, or on failure.
    /// </summary>
    internal static string? OnComputer(string? computer, string folder) =>
        DriveOf(computer) is { } drive && Path.GetFullPath(Path.Combine(drive, folder)) is var path && Try(() => Directory.CreateDirectory(path)) ? path : null;

    internal static bool IsOfComputers(string path) =>
        Current is { } state && Array.Exists([Computers, SharedStorage], each => path.StartsWith(Path.Combine(state, each) + '/', StringComparison.Ordinal));

    /// <summary>Creates a Cluster Shared Volume's folder in the test's ClusterStorage folder, if the test has one.</summary>
    internal static void AddVolume(string folder)
    {
        if (Current is not { } state || folder.IndexOf('/') >= 0 || !Directory.Exists(Path.Combine(state, SharedStorage))) return;
        Try(() => Directory.CreateDirectory(Path.Combine(state, SharedStorage, folder)));
    }

#if POWERSHELL
    private static Tuple<string, string?>? lastExpanded;

    /// <summary>
    /// Returns the state folder for a CLUSAPI_STATE_DIR that begins with a variable or tilde, as the library expands it, or null. The result
    /// is cached, because each query creates the folder.
    /// </summary>
    private static string? Expanded(string written)
    {
        var known = lastExpanded;
        if (known?.Item1 != written)
        {
            Library.Prepare();
            lastExpanded = known = Tuple.Create(written, TestInterface.TrySend("store folder")?.Member("folder"));
        }

        return Directory.Exists(known.Item2) ? known.Item2 : null;
    }
#else
    /// <summary>
    /// The startup hook's version, which cannot call the library to expand a path. It need not, because clusctl and the fixtures pass an
    /// expanded path.
    /// </summary>
    private static string? Expanded(string _) => null;
#endif

    /// <summary>
    /// Runs a file system operation, and returns false on an I/O or access error, as when the test's folder is read-only or being deleted.
    /// </summary>
    internal static bool Try(Action change)
    {
        try
        {
            change();
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
