using System;
using System.Linq;
using System.Management.Automation;
using System.Runtime.InteropServices;
using System.Text;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>include/clusapi/testing.h. It does what no function of the API does: faults, stopped nodes and stopped clusters.</summary>
internal static class TestInterface
{
    private const uint Version = 1;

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
        var json = ToJson(arguments);
        Library.Prepare();
        Check(ClusapiTestOpen(Version, IntPtr.Zero, IntPtr.Zero, out var session));
        try
        {
            Check(ClusapiTestRequest(session, Library.Utf8(name), Library.Utf8(operation), Library.Utf8(json), out var reply));
            return Json.Read(TextAt(reply));
        }
        finally
        {
            _ = ClusapiTestClose(session);
        }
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
        if (ClusapiTestOpen(Version, IntPtr.Zero, IntPtr.Zero, out var session) != Win32.Success) return null;
        try
        {
            var code = ClusapiTestRequest(session, Library.Utf8(string.Empty), Library.Utf8(operation), Library.Utf8(ToJson(arguments)), out var reply);
            return code == Win32.Success ? Json.Read(TextAt(reply)) : null;
        }
        finally
        {
            _ = ClusapiTestClose(session);
        }
    }

    /// <summary>Opens a cluster as if this thread ran on that computer. An empty name connects through no node.</summary>
    internal static T ConnectAs<T>(string computer, Func<T> open) => While("connect as", ToJson(("computer", computer)), open);

    /// <summary>Tells the library where a command comes from, which decides the computers that it can reach.</summary>
    internal static T AsThisComputer<T>(Func<T> action)
    {
        Library.Prepare();
        return Computer.NameToConnectAs is { } own ? ConnectAs(own, action) : action();
    }

    /// <summary>Runs an action for which a cluster's name need not be online, and which need not wait to add a node.</summary>
    internal static T Directly<T>(Func<T> action) => While("connect directly", ToJson(), action);

    private static T While<T>(string operation, string json, Func<T> open)
    {
        Win32.Check(ClusapiTestOpen(Version, IntPtr.Zero, IntPtr.Zero, out var session));
        try
        {
            Win32.Check(ClusapiTestRequest(session, Library.Utf8(string.Empty), Library.Utf8(operation), Library.Utf8(json), out _));
            return open();
        }
        finally
        {
            _ = ClusapiTestClose(session);
        }
    }

    private static string ToJson(params (string Name, object? Value)[] arguments) =>
        "{" + string.Join(",", arguments.Select(each => Json.Write(each.Name) + ":" + Json.Write(each.Value))) + "}";

    private static void Check(uint code)
    {
        if (code == Win32.Success) return;
        var cause = Outcome.LastCause() ?? Win32.Describe(code);
        throw new ClusterCmdletException(null, ErrorCategory.InvalidOperation, $"{Win32.NameOf(code)} ({code}): {cause}", code);
    }

    private static string TextAt(IntPtr utf8)
    {
        var length = 0;
        while (Marshal.ReadByte(utf8, length) != 0) length++;
        var bytes = new byte[length];
        Marshal.Copy(utf8, bytes, 0, length);
        return Encoding.UTF8.GetString(bytes);
    }

    [DllImport(Library.Name)]
    private static extern uint ClusapiTestOpen(uint version, IntPtr notice, IntPtr context, out IntPtr session);

    [DllImport(Library.Name)]
    private static extern uint ClusapiTestRequest(IntPtr session, byte[] cluster, byte[] operation, byte[] arguments, out IntPtr reply);

    [DllImport(Library.Name)]
    private static extern uint ClusapiTestClose(IntPtr session);
}
