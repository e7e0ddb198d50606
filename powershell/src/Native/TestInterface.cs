using System;
using System.Linq;
using System.Management.Automation;
using System.Xml.Linq;
using Clusapi.Testing;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>include/clusapi/testing.h. It does what no function of the API does: faults, stopped nodes and stopped clusters.</summary>
internal static class TestInterface
{
    /// <summary>Returns the name to ask for. Null leaves the choice to the library, which does not read COMPUTERNAME.</summary>
    internal static string? Resolve(string? cluster) =>
        !Computer.IsMeantBy(cluster) ? cluster : Computer.ChosenName is { } own && Computer.IsNode(own) ? own : null;

    /// <summary>Performs an operation, and returns its reply. An argument whose value is null counts as missing.</summary>
    internal static XElement Request(string? cluster, string operation, params (string Name, object? Value)[] arguments) =>
        Send(Resolve(cluster) ?? string.Empty, operation, arguments);

    /// <summary>The same with the name as it is, such as an empty one for an operation that needs no cluster.</summary>
    internal static XElement Send(string name, string operation, params (string Name, object? Value)[] arguments)
    {
        if (name.Contains('\0')) throw Errors.Argument("The name of a cluster cannot contain a null character.");
        Library.Prepare();
        using var session = new TestSession(Check);
        return Json.Read(session.Request(name, operation, Json.WriteArguments(arguments)));
    }

    /// <summary>The same for a cmdlet that Windows has, too, and that needs full access there.</summary>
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

    /// <summary>Performs an operation that needs no cluster. Returns null if it fails, so that building an error can use it.</summary>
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

    /// <summary>Opens a cluster as if this thread ran on that computer. An empty name connects through no node.</summary>
    internal static T ConnectAs<T>(string computer, Func<T> open) => While("connect as", Json.WriteObject(("computer", computer)), open);

    /// <summary>Tells the library where a command comes from, which decides the computers that it can reach.</summary>
    internal static T AsThisComputer<T>(Func<T> action)
    {
        Library.Prepare();
        return Computer.NameToConnectAs is { } own ? ConnectAs(own, action) : action();
    }

    /// <summary>Runs an action for which a cluster's name need not be online, and which need not wait to add a node.</summary>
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
