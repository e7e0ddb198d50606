using System;
using System.Diagnostics;
using System.IO;
using System.Linq;
using static Microsoft.FailoverClusters.PowerShell.Startup.ClusterLists;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>Maintains a folder for each Cluster Shared Volume in the simulated C:\ClusterStorage. Thread-safe.</summary>
internal static class SharedVolumes
{
    // The longest time for which the volumes' states are cached. Unchanged database files do not prove them current, because the simulation
    // applies timed changes only when queried.
    private const int LongestReuseMs = 2000;

    private static readonly object Gate = new();
    private static readonly Stopwatch Age = new();
    private static (string? Root, string? Stamp, string[] Inaccessible) last;

    /// <summary>
    /// If the script mentions ClusterStorage, creates the folders of all Cluster Shared Volumes, once for each simulated C: drive.
    /// </summary>
    internal static void AddIfMentioned()
    {
        lock (Gate)
        {
            if (NodeFolders.Root is { } root && root != last.Root && RunningScript.Mentions(TestFolder.SharedStorage)) ListInaccessible(root);
        }
    }

    /// <summary>
    /// Creates the folders of all Cluster Shared Volumes. Returns the names of those that would be inaccessible on Windows, because the
    /// volume is offline or the node is down.
    /// </summary>
    internal static string[] ListInaccessible(string root)
    {
        lock (Gate)
        {
            if (root == last.Root && Age.ElapsedMilliseconds < LongestReuseMs && StampOfStore() == last.Stamp) return last.Inaccessible;
            string[] inaccessible = [];
            TestFolder.Try(() => inaccessible = Read(root));
            last = (root, StampOfStore(), inaccessible);
            Age.Restart();
            return inaccessible;
        }
    }

    private static string[] Read(string root)
    {
        // If the volumes cannot be listed, as without quorum, report every volume folder as inaccessible.
        if (List("volume") is not { } volumes) return [.. Directory.GetDirectories(Path.Combine(root, TestFolder.SharedStorage)).Select(Path.GetFileName)];
        foreach (var each in volumes) TestFolder.AddVolume(Member(each, "folder"));
        var computer = Path.GetFileName(Path.GetDirectoryName(root));
        var isDown = volumes.Length > 0 && Array.Exists(List("node") ?? [],
            each => Member(each, "name").Equals(computer, StringComparison.OrdinalIgnoreCase) && Member(each, "state") is not ("Up" or "Paused"));
        return [.. volumes.Where(each => isDown || Member(each, "state") != "Online").Select(each => Member(each, "folder"))];
    }

    private static string? StampOfStore()
    {
        string? stamp = null;
        if (TestFolder.Current is not { } state) return null;
        TestFolder.Try(() => stamp = string.Concat(new DirectoryInfo(state).GetFiles().Select(each => $"{each.Length} {each.LastWriteTimeUtc.Ticks} ")));
        return stamp;
    }
}
