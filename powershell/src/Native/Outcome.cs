namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The target states that a cmdlet can wait for. Must match CLUSAPI_GOAL_* in include/clusapi/outcome.h.</summary>
internal enum Goal : uint
{
    Settled = 0,
    Online = 1,
    Offline = 2,
    Moved = 3,
    Drained = 4,
}

/// <summary>The result of waiting for a group, resource or node: success, still pending, or an error with its cause.</summary>
internal readonly struct Outcome
{
    private const int LongestCause = 1000;

    internal Outcome(uint code, string? cause)
    {
        Code = code;
        Cause = cause;
    }

    internal uint Code { get; }

    /// <summary>
    /// Explains why the target state cannot be reached, naming the object, node, reason and remedy. Null on success, or if unknown.
    /// </summary>
    internal string? Cause { get; }

    internal bool GoesOn => Code == Win32.IoPending;

    /// <summary>Whether the operation has failed for good: the target state will not be reached without intervention.</summary>
    internal bool IsHopeless => Code != Win32.Success && !GoesOn;

    internal Win32Failure AsFailure() => new Win32Failure(Code, Cause);

    /// <summary>Returns the library's explanation of the last failed API call on this thread, or null if there is none.</summary>
    internal static string? LastCause()
    {
        var text = new char[LongestCause + 1];
        var length = (uint)text.Length;
        return ClusApi.ClusapiGetErrorCause(text, ref length) == Win32.Success ? new string(text, 0, (int)length) : null;
    }
}
