using System;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// A computer that is not a node has no local cluster on Windows. Here, unless it is described, it gets the only cluster of the state
/// folder. Tests rely on that in every mode, so it is only an advisory.
/// </summary>
internal static class Workstation
{
    private const string AnyCmdlet = "a cmdlet without -Cluster"; // so that a test gets one advisory

    private static (string? Folder, string Computer, string Cluster) lastChecked;

    /// <summary>Follows the opening of the local cluster.</summary>
    internal static void AdviseOfFallback(string cmdlet, string cluster)
    {
        var name = Environment.GetEnvironmentVariable("CLUSAPI_COMPUTER_NAME") is { Length: > 0 } chosen ? chosen : Computer.Name;
        var situation = (Environment.GetEnvironmentVariable("CLUSAPI_STATE_DIR"), name, cluster);
        if (lastChecked == situation) return;
        lastChecked = situation;
        var status = TestInterface.TrySend("computer status", ("name", name));
        if (status?.Member("simulated") != "true" || status.Member("service") != "Disabled") return;
        StrictMode.Advise(AnyCmdlet, $"{cmdlet} used {cluster}, the only cluster, but this computer is not one of its nodes.",
            "Add -Cluster, or run the script on a node with --as or the fixture's computer name.");
    }
}
