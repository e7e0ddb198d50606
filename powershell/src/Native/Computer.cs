using System;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Identifies the local computer, which is the cmdlets' default node, and queries the cluster membership of any computer.
/// </summary>
internal static class Computer
{
    // NODE_CLUSTER_STATE values. A state up to NotConfigured means that the computer is in no cluster.
    private const uint NotConfigured = 1;
    private const uint NotRunning = 3;
    private const uint Running = 0x13;

    /// <summary>
    /// The local computer's name: $env:COMPUTERNAME, or else the short host name, because Linux does not set that variable.
    /// </summary>
    internal static string Name => ChosenName ?? Environment.MachineName.Split('.')[0];

    /// <summary>
    /// The name by which to open the local node: $env:COMPUTERNAME, or else "localhost". The library resolves the latter, because a Linux
    /// node's name need not be its host name.
    /// </summary>
    internal static string Node => ChosenName ?? "localhost";

    /// <summary>The name of the simulated computer that this process runs on: CLUSAPI_COMPUTER_NAME, or else <see cref="Name"/>.</summary>
    internal static string OwnName => Environment.GetEnvironmentVariable("CLUSAPI_COMPUTER_NAME") is { Length: > 0 } chosen ? chosen : Name;

    internal static string? ChosenName => Environment.GetEnvironmentVariable("COMPUTERNAME") is { Length: > 0 } name ? name : null;

    /// <summary>
    /// The computer name that connections should appear to come from: $env:COMPUTERNAME. Null if that is unset, or if the library's own
    /// CLUSAPI_COMPUTER_NAME overrides it.
    /// </summary>
    internal static string? NameToConnectAs => string.IsNullOrEmpty(Environment.GetEnvironmentVariable("CLUSAPI_COMPUTER_NAME")) ? ChosenName : null;

    internal static bool IsMeantBy(string? name) =>
        name is null or "" or "." or "127.0.0.1" or "::1" || string.Equals(name, "localhost", StringComparison.OrdinalIgnoreCase);

    /// <summary>Shortens a known computer's full DNS name to the name that its node has. Returns any other name unchanged.</summary>
    internal static string WithoutDomain(string name) =>
        name.Contains(".") && Uri.CheckHostName(name) != UriHostNameType.IPv4 && Answering(name) is { } status && status.Member("kind") == "Computer"
            ? status.Member("name")!
            : name;

    /// <summary>Returns whether a name or address leads to the local computer.</summary>
    internal static bool IsLocal(string name) => IsMeantBy(name) || NameOf(name).Equals(NameOf(OwnName), StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns whether a computer is a member of a cluster, even of one without quorum.</summary>
    internal static bool IsNode(string name) => StateOf(name) > NotConfigured;

    internal static bool RunsInCluster(string name) => StateOf(name) == Running;

    /// <summary>Returns whether a node that is Down still has a running, reachable cluster service, as during quarantine.</summary>
    internal static bool WaitsToJoin(string name) =>
        TestInterface.AsThisComputer(() => TestInterface.TrySend("computer status", ("name", name))) is { } status &&
        status.Member("service") == "Running" && status.Member("answers") == "true";

    /// <summary>Returns the settings and state of a simulated computer as parsed JSON.</summary>
    internal static XElement Show(string name) => TestInterface.Send(string.Empty, "computer show", ("name", name));

    /// <summary>Returns whether the name belongs to an explicitly configured simulated computer that is powered off.</summary>
    internal static bool IsOff(string name)
    {
        try
        {
            var shown = Show(name);
            return shown.Member("description") != null && shown.Member("power") == "Off";
        }
        catch (ClusterCmdletException)
        {
            return false; // The lookup fails if the name is an IP address, or if the real cluster's machines are unreachable.
        }
    }

    // Returns the status of the computer that answers to a name or address, or null if the library does not know the name.
    private static XElement? Answering(string name) =>
        TestInterface.TrySend("computer status", ("name", name)) is { } status && status.Member("known") == "true" ? status : null;

    private static string NameOf(string name) => Answering(name)?.Member("name") ?? name.Split('.')[0];

    private static uint StateOf(string name)
    {
        Library.Prepare();
        var status = ClusApi.GetNodeClusterState(name, out var state);
        if (status == Win32.InvalidName) return 0;
        if (status == Win32.ServerUnavailable)
        {
            var failure = new Win32Failure(status, Outcome.LastCause());
            if (!IsOff(name)) throw failure;
            return Show(name).Member("membership") == "None" ? NotConfigured : NotRunning;
        }

        Win32.Check(status);
        return state;
    }
}
