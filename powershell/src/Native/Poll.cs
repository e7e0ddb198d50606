using System;
using System.Diagnostics;
using System.Management.Automation;
using System.Threading;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// A polling loop for cmdlets that wait. They must poll, because a simulated cluster makes progress only while it is queried.
/// </summary>
internal static class Poll
{
    /// <summary>
    /// Polls until <paramref name="done"/> returns true, and returns false on timeout. With 0 seconds it checks once, and null means no
    /// limit.
    /// </summary>
    internal static bool Until(Func<bool> done, double? seconds, WaitHandle stop)
    {
        var clock = Stopwatch.StartNew();
        for (var pause = 5; !done(); pause = Math.Min(pause * 2, 100))
        {
            if (clock.Elapsed.TotalSeconds >= seconds) return false;
            if (stop.WaitOne(pause)) throw new PipelineStoppedException();
        }

        return true;
    }
}
