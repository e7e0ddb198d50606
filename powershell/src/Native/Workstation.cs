using System;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Warns when a cmdlet without -Cluster runs on a computer that is not a node. Windows would fail, but the simulation uses the only
/// existing cluster. Tests rely on that fallback, so the warning never fails a test.
/// </summary>
internal static class Workstation
{
    // Used in place of the cmdlet's name, so that the warnings of different cmdlets merge into one.
    private const string AnyCmdlet = "a cmdlet without -Cluster";

    private static (string? Folder, string Computer, string Cluster) lastChecked;

    /// <summary>
    /// Records a warning if the local computer is not a node, and so has fallen back to the only cluster. Call it after opening the local
    /// cluster.
    /// </summary>
    internal static void AdviseOfFallback(string cmdlet, string cluster)
    {
        var name = Computer.OwnName;
        var situation = (Environment.GetEnvironmentVariable("CLUSAPI_STATE_DIR"), name, cluster);
        if (lastChecked == situation) return;
        lastChecked = situation;
        var status = TestInterface.TrySend("computer status", ("name", name));
        if (status?.Member("simulated") != "true" || status.Member("service") != "Disabled") return;
        Advisories.Record(AnyCmdlet, $"{cmdlet} used {cluster}, the only cluster, but this computer is not one of its nodes.",
            "Add -Cluster, or run the script on a node with --as or the fixture's computer name.");
    }
}
