using System;
using System.IO;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The state folder of the running test.</summary>
internal static class TestFolder
{
    internal const string SharedStorage = "ClusterStorage";

    /// <summary>Null outside a test.</summary>
    internal static string? Current => Variable("CLUSAPI_STATE_DIR") is { } state && Directory.Exists(state) ? Path.GetFullPath(state) : null;

    internal static string? Variable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    /// <summary>Creates the folder of a shared volume, if the nodes have Windows folders.</summary>
    internal static void AddVolume(string folder)
    {
        if (Current is not { } state || folder.IndexOf('/') >= 0 || !Directory.Exists(Path.Combine(state, SharedStorage))) return;
        Try(() => Directory.CreateDirectory(Path.Combine(state, SharedStorage, folder)));
    }

    /// <summary>Returns false if the folder is read-only, or its test is deleting it.</summary>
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
