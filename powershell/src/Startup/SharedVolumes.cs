using System;
using System.Diagnostics;
using System.IO;
using System.Linq;
using static Microsoft.FailoverClusters.PowerShell.Startup.ClusterLists;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>Keeps C:\ClusterStorage in step with the cluster. Threads: any.</summary>
internal static class SharedVolumes
{
    // A change that is due is stored only when somebody looks at the cluster.
    private const int LongestReuseMs = 2000;

    private static readonly object Gate = new();
    private static readonly Stopwatch Age = new();
    private static (string? Root, string? Stamp, string[] Inaccessible) last;

    /// <summary>Creates the folders of the volumes that no cmdlet has read yet, once for each drive.</summary>
    internal static void AddIfMentioned()
    {
        lock (Gate)
        {
            if (NodeFolders.Root is { } root && root != last.Root && RunningScript.Mentions(TestFolder.SharedStorage)) ListInaccessible(root);
        }
    }

    /// <summary>Creates the folders of all volumes, and returns those that the computer of this drive could not use on Windows.</summary>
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
        // Without quorum, all volumes are gone.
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
