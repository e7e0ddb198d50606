using System;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>This computer, which is what cmdlets mean when no node is named.</summary>
internal static class Computer
{
    private const uint NotConfigured = 1; // NODE_CLUSTER_STATE: up to here a computer is in no cluster
    private const uint NotRunning = 3;
    private const uint Running = 0x13;

    /// <summary>Its name, which scripts know as $env:COMPUTERNAME. Only Windows sets that by itself.</summary>
    internal static string Name => ChosenName ?? Environment.MachineName.Split('.')[0];

    /// <summary>What the library is told. It knows the name of a site's machine, which need not be the host name.</summary>
    internal static string Node => ChosenName ?? "localhost";

    internal static string? ChosenName => Environment.GetEnvironmentVariable("COMPUTERNAME") is { Length: > 0 } name ? name : null;

    /// <summary>Null leaves it to the library. Windows always sets COMPUTERNAME, so the library's own variable comes first.</summary>
    internal static string? NameToConnectAs => string.IsNullOrEmpty(Environment.GetEnvironmentVariable("CLUSAPI_COMPUTER_NAME")) ? ChosenName : null;

    internal static bool IsMeantBy(string? name) =>
        name is null or "" or "." or "127.0.0.1" or "::1" || string.Equals(name, "localhost", StringComparison.OrdinalIgnoreCase);

    /// <summary>Tells whether a computer belongs to a cluster, with or without quorum.</summary>
    internal static bool IsNode(string name) => StateOf(name) > NotConfigured;

    internal static bool RunsInCluster(string name) => StateOf(name) == Running;

    /// <summary>Tells whether the service of a node that is Down runs and can be reached, as in a quarantine.</summary>
    internal static bool WaitsToJoin(string name) =>
        TestInterface.AsThisComputer(() => TestInterface.TrySend("computer status", ("name", name))) is { } status &&
        status.Member("service") == "Running" && status.Member("answers") == "true";

    /// <summary>Returns the simulated computer, as the test interface shows it.</summary>
    internal static XElement Show(string name) => TestInterface.Send(string.Empty, "computer show", ("name", name));

    /// <summary>Tells whether it is a described computer without power, which answers nobody.</summary>
    internal static bool IsOff(string name)
    {
        try
        {
            var shown = Show(name);
            return shown.Member("description") != null && shown.Member("power") == "Off";
        }
        catch (ClusterCmdletException)
        {
            return false; // it is an address, or the site is out of reach
        }
    }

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
