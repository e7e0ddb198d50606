using System;
using System.Collections.Generic;
using System.Linq;
using System.Runtime.InteropServices;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The kinds of object that ClusterOpenEnumEx can list (CLUSTER_ENUM).</summary>
internal enum Listed : uint
{
    Nodes = 0x00000001,
    ResourceTypes = 0x00000002,
    Resources = 0x00000004,
    Groups = 0x00000008,
    Networks = 0x00000010,
    NetworkInterfaces = 0x00000020,
    SharedVolumes = 0x40000000,
}

/// <summary>
/// An open cluster handle. Keep a connection only for one cmdlet or property access, because the library cannot switch to another state
/// folder while any handle is open.
/// </summary>
internal sealed class Connection : IDisposable
{
    private readonly Dictionary<string, ClusterNode> nodes = new Dictionary<string, ClusterNode>(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, ClusterGroup> groups = new Dictionary<string, ClusterGroup>(StringComparer.OrdinalIgnoreCase);

    private Dictionary<string, string>? resourceNames;

    internal Connection(ClusterHandle handle)
    {
        Handle = handle;
        Cluster = new Cluster(ReadName(handle));
    }

    internal ClusterHandle Handle { get; }

    internal Cluster Cluster { get; }

    /// <summary>
    /// Receives the error for each object that a listing skips because it is unreadable. If null, the whole listing fails instead.
    /// </summary>
    internal Action<ClusterCmdletException>? Report { get; set; }

    /// <summary>Maps resource IDs to names. The map is read on first use, and never refreshed.</summary>
    internal Dictionary<string, string> ResourceNames => resourceNames ??=
        List(Listed.Resources).ToDictionary(resource => resource.Id, resource => resource.Name, StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Connects to a cluster by its name or a node's name, with or without a domain. Null, "" and "." mean the local computer's cluster.
    /// </summary>
    internal static Connection Open(string? name)
    {
        Library.Prepare();
        return Computer.NameToConnectAs is { } own ? TestInterface.ConnectAs(own, () => OpenByName(name)) : OpenByName(name);
    }

    /// <summary>
    /// Reconnects to an existing object's cluster, even if the cluster's network name is offline, because on Windows the object would still
    /// have its connection.
    /// </summary>
    internal static Connection Reopen(Cluster cluster)
    {
        Library.Prepare();
        return TestInterface.Directly(() => Open(cluster.Address));
    }

    /// <summary>
    /// Connects to a cluster without depending on any node, so that a script on a node that is down can still reach the cluster.
    /// </summary>
    internal static Connection OpenFromAnywhere(string? name)
    {
        Library.Prepare();
        try
        {
            return TestInterface.ConnectAs(string.Empty, () => OpenByName(name));
        }
        catch (Win32Failure failure) when (failure.Code == Win32.ServerUnavailable && !Computer.IsMeantBy(name))
        {
            return OpenByName(name); // Retry as an ordinary connection, because only that can resolve a role's network name to its cluster.
        }
    }

    private static Connection OpenByName(string? name)
    {
        try
        {
            return new Connection(Computer.IsMeantBy(name) ? OpenLocal() : Win32.Check(ClusApi.OpenCluster(name)));
        }
        catch (Win32Failure failure) when (failure.Code == Win32.AccessDenied)
        {
            throw new Win32Failure(failure.Code, failure.Explanation) { IsOfConnection = true };
        }
    }

    public void Dispose() => Handle.Dispose();

    /// <summary>
    /// Re-reads the cluster's name, by which objects reconnect. A pending rename takes effect when the network name resource comes online.
    /// </summary>
    internal void FollowRename() => Cluster.Relabel(ReadName(Handle));

    /// <summary>
    /// Reads one object during a listing. Returns null if the object was deleted or is unreadable, so that the listing can continue.
    /// </summary>
    internal T? ReadOne<T>(string name, Func<T?> read) where T : class
    {
        try
        {
            return read();
        }
        catch (Win32Failure failure) when (Win32.IsGone(failure.Code))
        {
            return null;
        }
        catch (Win32Failure failure) when (Report != null)
        {
            _ = ReadName(Handle); // Probe the cluster: if the whole cluster is unreachable, this throws and ends the listing.
            Report(Errors.Of(failure, $"reading '{name}'"));
            return null;
        }
    }

    /// <summary>Opens a node by its ID, its name or its full DNS name.</summary>
    internal NodeHandle OpenNode(string name) => Win32.Check(ClusApi.OpenClusterNode(Handle, Computer.WithoutDomain(name)));

    /// <summary>Returns this connection's shared object for the named node. The node's properties are loaded on first use.</summary>
    internal ClusterNode Node(string name)
    {
        if (!nodes.TryGetValue(name, out var node)) nodes[name] = node = new ClusterNode(Cluster, name);
        return node;
    }

    /// <summary>Returns this connection's shared object for the named group. The group's properties are loaded on first use.</summary>
    internal ClusterGroup Group(string name, string? id, ClusterNode owner)
    {
        if (!groups.TryGetValue(name, out var group)) groups[name] = group = new ClusterGroup(Cluster, name, id, owner);
        return group;
    }

    /// <summary>Returns the ID and name of every cluster object of a kind, sorted by name.</summary>
    internal List<(string Id, string Name)> List(Listed kind)
    {
        var list = Win32.Check(ClusApi.ClusterOpenEnumEx(Handle, (uint)kind, IntPtr.Zero));
        try
        {
            return Items
                .Read<EnumItem, (string Id, string Name)>(
                    (uint index, IntPtr item, ref uint size) => ClusApi.ClusterEnumEx(list, index, item, ref size),
                    item => (Items.Text(item.Id), Items.Text(item.Name)))
                .OrderBy(item => item.Name, StringComparer.OrdinalIgnoreCase)
                .ToList();
        }
        finally
        {
            _ = ClusApi.ClusterCloseEnumEx(list);
        }
    }

    // Opens the local computer's cluster. Tries $env:COMPUTERNAME first, because OpenCluster(null) ignores that variable.
    private static ClusterHandle OpenLocal()
    {
        if (Computer.ChosenName is { } own)
        {
            try
            {
                return Win32.Check(ClusApi.OpenCluster(own));
            }
            catch (Win32Failure failure) when (failure.Code is Win32.ServerUnavailable or Win32.InvalidName)
            {
                if (Computer.RunsInCluster(own)) throw;
                if (Computer.IsNode(own)) throw new Win32Failure(Win32.EndpointNotRegistered, failure.Explanation);
            }
        }

        return Win32.Check(ClusApi.OpenCluster(null));
    }

    private static string ReadName(ClusterHandle handle) =>
        Items.Text((char[] text, ref uint length) => ClusApi.GetClusterInformation(handle, text, ref length, IntPtr.Zero));
}

/// <summary>Helpers for API functions that fill a caller's buffer. They retry with a larger buffer after ERROR_MORE_DATA.</summary>
internal static class Items
{
    internal delegate uint ReadItem(uint index, IntPtr item, ref uint size);

    internal delegate uint ReadText(char[] text, ref uint length);

    internal delegate uint ReadName(uint index, out uint type, char[] text, ref uint length);

    /// <summary>
    /// Reads and converts all items of an ...EnumEx enumeration. It continues until ERROR_NO_MORE_ITEMS, because the count can be outdated.
    /// </summary>
    internal static List<TResult> Read<TItem, TResult>(ReadItem read, Func<TItem, TResult> convert) where TItem : struct
    {
        var results = new List<TResult>();
        var capacity = 4096u;
        var buffer = Marshal.AllocHGlobal((int)capacity);
        try
        {
            for (uint index = 0; ;)
            {
                Marshal.WriteInt32(buffer, 1); // Set dwVersion, the first field of every enumeration item, to 1.
                var size = capacity;
                var status = read(index, buffer, ref size);
                if (status == Win32.NoMoreItems) return results;
                if (status == Win32.MoreData && size > capacity)
                {
                    buffer = Marshal.ReAllocHGlobal(buffer, (IntPtr)size);
                    capacity = size;
                    continue;
                }

                Win32.Check(status);
                results.Add(convert(Marshal.PtrToStructure<TItem>(buffer)));
                ++index;
            }
        }
        finally
        {
            Marshal.FreeHGlobal(buffer);
        }
    }

    /// <summary>Returns all names of an API enumeration, in the enumeration's order.</summary>
    internal static List<string> Names(ReadName read)
    {
        var names = new List<string>();
        for (uint index = 0; ; ++index)
        {
            var at = index;
            var end = false;
            var name = Text((char[] text, ref uint length) =>
            {
                var status = read(at, out _, text, ref length);
                end = status == Win32.NoMoreItems;
                if (end) length = 0;
                return end ? Win32.Success : status;
            });
            if (end) return names;
            names.Add(name);
        }
    }

    /// <summary>
    /// Reads a string from an API function. It retries until the buffer suffices, because the string can grow between calls.
    /// </summary>
    internal static string Text(ReadText read)
    {
        for (var capacity = 128u; ;)
        {
            var text = new char[capacity];
            var length = capacity;
            var status = read(text, ref length);
            if (status == Win32.MoreData)
            {
                capacity = Math.Max(length + 1, capacity * 2);
                continue;
            }

            Win32.Check(status);
            return new string(text, 0, (int)length);
        }
    }

    internal static string Text(IntPtr text) => Marshal.PtrToStringUni(text) ?? string.Empty;

    internal static byte[] Bytes(IntPtr data, uint size)
    {
        var bytes = new byte[data == IntPtr.Zero ? 0 : size];
        if (bytes.Length > 0) Marshal.Copy(data, bytes, 0, bytes.Length);
        return bytes;
    }
}
