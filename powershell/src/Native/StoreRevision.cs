using System;
using System.Diagnostics;
using Clusapi.Testing;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Reads the revision number of the cluster database, which changes with every change of a cluster.</summary>
/// <remarks>
/// While no handle is open, each read opens the database, which takes milliseconds. So a "burst" of property reads, as by ConvertTo-Json,
/// shares one result. A script still sees its own changes: a cmdlet ends the burst, and so does a pause of half a millisecond, in which no
/// program can start and finish. Each thread has its own bursts.
/// </remarks>
internal static class StoreRevision
{
    private static readonly long LongestPause = Stopwatch.Frequency / 2000;
    private static readonly long LongestBurst = Stopwatch.Frequency / 10;

    [ThreadStatic]
    private static (string? Revision, long Began, long LastUse) burst;

    /// <summary>
    /// The outermost test fixture. While it is open, the revision is never cached: reads are cheap then, and the fixture's methods would
    /// not invalidate the cache.
    /// </summary>
    internal static TestCluster? Fixture { get; set; }

    /// <summary>Returns the current revision of the cluster database, or null if the database cannot be read.</summary>
    internal static string? Read() => TestInterface.TrySend("store revision")?.Member("revision");

    internal static void BeginBurst(string? revision) => burst = (revision, Stopwatch.GetTimestamp(), Stopwatch.GetTimestamp());

    internal static void EndBurst() => burst = default;

    /// <summary>
    /// Returns whether this thread read the database revision so recently that the cached value still holds, and that value equals
    /// <paramref name="revision"/>.
    /// </summary>
    internal static bool IsOfBurst(string? revision)
    {
        var now = Stopwatch.GetTimestamp();
        if (now - burst.LastUse > LongestPause || now - burst.Began > LongestBurst || Fixture is { IsDisposed: false }) return false;
        burst.LastUse = now;
        return burst.Revision == revision;
    }
}
