using System;
using System.Linq;
using System.Management.Automation;
using System.Xml.Linq;
using Clusapi.Testing;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Calls the library's test interface (include/clusapi/testing.h) for what the cluster API cannot do, such as injecting faults, or stopping
/// and starting nodes.
/// </summary>
internal static class TestInterface
{
    /// <summary>
    /// Returns the name by which the library finds a cluster. For the local cluster, that is $env:COMPUTERNAME if it names a node, and
    /// otherwise null. The library itself ignores that variable.
    /// </summary>
    internal static string? Resolve(string? cluster) =>
        !Computer.IsMeantBy(cluster) ? cluster : Computer.ChosenName is { } own && Computer.IsNode(own) ? own : null;

    /// <summary>
    /// Sends a test-interface request for a cluster, by default the local one, and returns the parsed reply. Null arguments are omitted.
    /// </summary>
    internal static XElement Request(string? cluster, string operation, params (string Name, object? Value)[] arguments) =>
        Send(Resolve(cluster) ?? string.Empty, operation, arguments);

    /// <summary>
    /// Sends a test-interface request with the cluster name exactly as given. Pass an empty name for an operation that needs no cluster.
    /// </summary>
    internal static XElement Send(string name, string operation, params (string Name, object? Value)[] arguments)
    {
        if (name.Contains('\0')) throw Errors.Argument("The name of a cluster cannot contain a null character.");
        Library.Prepare();
        using var session = new TestSession(Check);
        return Json.Read(session.Request(name, operation, Json.WriteArguments(arguments)));
    }

    /// <summary>
    /// Sends a test-interface request for an administrative cmdlet such as Stop-ClusterNode. Fails if the account in CLUSAPI_ACCOUNT lacks
    /// full access to the cluster.
    /// </summary>
    internal static XElement RequestAsAccount(string? cluster, string operation, params (string Name, object? Value)[] arguments)
    {
        if (ClusApi.HasAccount)
        {
            var name = Resolve(cluster);
            Library.Prepare();
            using var handle = ConnectAs(string.Empty, () =>
            {
                var opened = ClusApi.PlainOpenCluster(name is null ? null : new Cluster(name).Address);
                if (opened.IsInvalid && Library.LastError() == Win32.AccessDenied) throw new Win32Failure(Win32.AccessDenied, Outcome.LastCause());
                return opened;
            });
        }

        return AsThisComputer(() => Request(cluster, operation, [.. arguments, ("administrator", true)]));
    }

    /// <summary>
    /// Sends a test-interface request that needs no cluster. Returns null instead of throwing, so it is safe to call while building an
    /// error.
    /// </summary>
    internal static XElement? TrySend(string operation, params (string Name, object? Value)[] arguments)
    {
        try
        {
            using var session = new TestSession();
            return Json.Read(session.Request(string.Empty, operation, Json.WriteObject(arguments)));
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return null;
        }
    }

    /// <summary>
    /// Runs <paramref name="open"/> so that its cluster connections appear to come from the given computer. With an empty name, they depend
    /// on no node.
    /// </summary>
    internal static T ConnectAs<T>(string computer, Func<T> open) => While("connect as", Json.WriteObject(("computer", computer)), open);

    /// <summary>
    /// Runs an action so that its requests appear to come from the local simulated computer, which determines the computers that they can
    /// reach.
    /// </summary>
    internal static T AsThisComputer<T>(Func<T> action)
    {
        Library.Prepare();
        return Computer.NameToConnectAs is { } own ? ConnectAs(own, action) : action();
    }

    /// <summary>
    /// Runs an action without four checks that clusctl also skips: of an offline network name, of CreateCluster's COM apartment, of the
    /// pause before AddClusterNode, and of the roles at DestroyCluster. Wrap only the call that needs the exemption.
    /// </summary>
    internal static T Directly<T>(Func<T> action) => While("connect directly", Json.WriteObject(), action);

    private static T While<T>(string operation, string json, Func<T> open)
    {
        using var session = new TestSession(Win32.Check);
        _ = session.Request(string.Empty, operation, json);
        return open();
    }

    private static void Check(uint code)
    {
        if (code == Win32.Success) return;
        var cause = Outcome.LastCause() ?? Win32.Describe(code);
        throw new ClusterCmdletException(null, ErrorCategory.InvalidOperation, $"{Win32.NameOf(code)} ({code}): {cause}", code);
    }
}
