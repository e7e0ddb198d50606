namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>CLUSAPI_GOAL_* of include/clusapi/outcome.h.</summary>
internal enum Goal : uint
{
    Settled = 0,
    Online = 1,
    Offline = 2,
    Moved = 3,
    Drained = 4,
}

/// <summary>What will come of a change of a group or a resource, and why.</summary>
internal readonly struct Outcome
{
    private const int LongestCause = 1000;

    internal Outcome(uint code, string? cause)
    {
        Code = code;
        Cause = cause;
    }

    internal uint Code { get; }

    /// <summary>The object, the node, the reason and the remedy; null if the goal is reached, or nothing is known.</summary>
    internal string? Cause { get; }

    internal bool GoesOn => Code == Win32.IoPending;

    /// <summary>The goal will not be reached until somebody acts.</summary>
    internal bool IsHopeless => Code != Win32.Success && !GoesOn;

    internal Win32Failure AsFailure() => new Win32Failure(Code, Cause);

    /// <summary>Returns why the last failing call of this thread has failed; null if the library does not say.</summary>
    internal static string? LastCause()
    {
        var text = new char[LongestCause + 1];
        var length = (uint)text.Length;
        return ClusApi.ClusapiGetErrorCause(text, ref length) == Win32.Success ? new string(text, 0, (int)length) : null;
    }
}
