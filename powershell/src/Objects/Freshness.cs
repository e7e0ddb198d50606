using System;
using System.Diagnostics;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Tells when an object that a script has kept must be read again: when the revision of the store has changed.
/// </summary>
/// <remarks>
/// The script has not asked for that reading. So it triggers no fault, is not a recorded call, and never fails: an object that
/// is deleted or out of reach keeps its last values. So does one whose test has ended, because the same names may now belong
/// to another cluster. The code of a cmdlet sees objects as it has read them; see <see cref="Hold"/>.
/// </remarks>
internal readonly struct Freshness
{
    private const int AdvanceEveryMs = 10;

    private static readonly object Reading = new(); // the library lets one thread at a time bypass faults

    [ThreadStatic]
    private static bool isHeld;

    private readonly string store;
    private readonly string? revision;

    private Freshness(string store, string? revision) => (this.store, this.revision) = (store, revision);

    private static string ChosenStore => Environment.GetEnvironmentVariable("CLUSAPI_STATE_DIR") ?? $"{Environment.GetEnvironmentVariable("CLUSAPI_CONFIG")}";

    // Scripts for 0.3.0 rely on objects that keep their values.
    private static bool KeepsSnapshots => Environment.GetEnvironmentVariable("CLUSAPI_SNAPSHOT_OBJECTS") == "1";

    /// <summary>Take it before reading an object, so that no change is missed.</summary>
    internal static Freshness Now() => new(ChosenStore, StoreRevision.Read());

    /// <summary>Stops or resumes all rereading on this thread, until the result is disposed.</summary>
    internal static Scope Hold(bool held)
    {
        var outer = new Scope(isHeld);
        isHeld = held;
        StoreRevision.EndBurst();
        return outer;
    }

    /// <summary>Calls <paramref name="read"/> if anything has changed. Returns the object's new freshness.</summary>
    internal Freshness Renew(Cluster home, Action<Connection> read)
    {
        if (isHeld || KeepsSnapshots || store != ChosenStore || StoreRevision.IsOfBurst(revision)) return this;
        ApplyDueChanges(home);
        var now = Now();
        if (now.revision != revision) ReadUnobserved(home, read);
        StoreRevision.BeginBurst(now.revision);
        return now;
    }

    // A pending operation completes only when somebody asks the cluster, and a loop on State may be the only one who does.
    private static void ApplyDueChanges(Cluster home)
    {
        if (home.SinceAdvance.ElapsedMilliseconds < AdvanceEveryMs) return;
        Try(() => TestInterface.Send(home.Label, "cluster show"));
        home.SinceAdvance = Stopwatch.StartNew();
    }

    private static void ReadUnobserved(Cluster home, Action<Connection> read)
    {
        using var hold = Hold(true);
        lock (Reading)
        {
            _ = TestInterface.TrySend("fault bypass", ("calls", "all"), ("thread", true));
            try
            {
                Try(() =>
                {
                    using var connection = Connection.OpenFromAnywhere(home.Address);
                    read(connection);
                });
            }
            finally
            {
                _ = TestInterface.TrySend("fault bypass", ("calls", "none"), ("thread", true));
            }
        }
    }

    private static void Try(Action action)
    {
        try
        {
            action();
        }
        catch (Exception failure) when (failure is Win32Failure or ClusterCmdletException)
        {
            // The next cmdlet reports it. PowerShell would hide the error of a property, and return null.
        }
    }

    internal readonly struct Scope(bool wasHeld) : IDisposable
    {
        public void Dispose() => Hold(wasHeld);
    }
}
