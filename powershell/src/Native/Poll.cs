using System;
using System.Diagnostics;
using System.Management.Automation;
using System.Threading;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The one loop in which cmdlets and CIM methods wait. A simulated cluster advances only while it is asked.</summary>
internal static class Poll
{
    /// <summary>Returns whether it is done within so many seconds; 0 asks once, and null sets no limit.</summary>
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
