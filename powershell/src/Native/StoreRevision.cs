using System;
using System.Diagnostics;
using Clusapi.Testing;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The revision of the store, which changes with every change of a cluster.</summary>
/// <remarks>
/// While no handle is open, asking for it opens the state folder, which takes milliseconds. So a burst of reads, as by
/// ConvertTo-Json, shares one answer. A script still sees its own changes: every other use of the library ends the burst, and so
/// does a pause of half a millisecond, in which no program can start and finish. Each thread has its own bursts.
/// </remarks>
internal static class StoreRevision
{
    private static readonly long LongestPause = Stopwatch.Frequency / 2000;
    private static readonly long LongestBurst = Stopwatch.Frequency / 10;

    [ThreadStatic]
    private static (string? Revision, long Began, long LastUse) burst;

    /// <summary>The outermost fixture. Its methods end no burst, but it keeps the folder open, so none is needed.</summary>
    internal static TestCluster? Fixture { get; set; }

    /// <summary>Returns null if the store cannot be read.</summary>
    internal static string? Read() => TestInterface.TrySend("store revision")?.Member("revision");

    internal static void BeginBurst(string? revision) => burst = (revision, Stopwatch.GetTimestamp(), Stopwatch.GetTimestamp());

    internal static void EndBurst() => burst = default;

    /// <summary>Returns whether a burst continues, and has seen this revision.</summary>
    internal static bool IsOfBurst(string? revision)
    {
        var now = Stopwatch.GetTimestamp();
        if (now - burst.LastUse > LongestPause || now - burst.Began > LongestBurst || Fixture is { IsDisposed: false }) return false;
        burst.LastUse = now;
        return burst.Revision == revision;
    }
}
