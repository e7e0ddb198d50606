using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Finds cluster objects of one kind, such as nodes or groups, by name, ID or wildcard.</summary>
internal sealed class Kind<T> where T : ClusterObject
{
    private readonly uint notFoundCode;
    private readonly Func<Connection, string, T> open;
    private readonly Func<Connection, IEnumerable<T>> all;
    private readonly Func<T, bool>? isHidden;

    /// <summary>
    /// Defines how to open and list one kind of cluster object. <paramref name="notFoundCode"/> is the API's error for an unknown name, or
    /// 0 if the API lacks this kind.
    /// </summary>
    internal Kind(string noun, uint notFoundCode, Func<Connection, string, T> open, Func<Connection, IEnumerable<T>> all, Func<T, bool>? isHidden = null)
    {
        this.isHidden = isHidden;
        Noun = noun;
        this.notFoundCode = notFoundCode;
        this.open = open;
        this.all = all;
    }

    /// <summary>The term for this kind of object in error messages, such as "cluster node".</summary>
    internal string Noun { get; }

    /// <summary>Returns the object with this name or ID, or null if there is none.</summary>
    internal T? Find(Connection connection, string name)
    {
        try
        {
            return open(connection, name);
        }
        catch (Win32Failure failure) when (Win32.IsNotFound(failure.Code) || failure.Code == Win32.InvalidName)
        {
            return null;
        }
    }

    /// <summary>Returns a copy of this finder that searches only the given objects instead of the whole cluster.</summary>
    internal Kind<T> Within(IEnumerable<T> items)
    {
        var some = items.ToList();
        return new Kind<T>(Noun, notFoundCode, (_, name) => some.Find(item => item.Equals(name)) ?? throw new Win32Failure(Win32.ResourceNotFound), _ => some);
    }

    internal ClusterCmdletException NotFound(Connection connection, string name) =>
        Errors.NotFound(Noun, name, connection.Cluster.Label).WithErrorCode(notFoundCode);

    internal IEnumerable<T> All(Connection connection) => all(connection).OrderBy(item => item.Label, StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Returns the objects that listings and wildcards include. Hidden ones, such as a shared volume's group, need an exact name or the
    /// pipeline.
    /// </summary>
    internal IEnumerable<T> Shown(Connection connection) => All(connection).Where(item => isHidden?.Invoke(item) != true);

    /// <summary>
    /// Returns the objects that match each name or wildcard pattern in turn. An exact name wins, even if it contains wildcard characters.
    /// Calls <paramref name="missing"/> for an unknown name, but not for a pattern without matches.
    /// </summary>
    internal IEnumerable<T> Select(Connection connection, IEnumerable<string> names, Action<ClusterCmdletException> missing)
    {
        List<T>? everything = null;
        foreach (var name in names)
        {
            var found = Find(connection, name);
            if (found != null)
            {
                yield return found;
            }
            else if (Kinds.Pattern(name) is { } pattern)
            {
                everything ??= Shown(connection).ToList();
                foreach (var match in everything.Where(item => pattern.IsMatch(item.Label))) yield return match;
            }
            else
            {
                missing(NotFound(connection, name));
            }
        }
    }
}

internal static class Kinds
{
    internal static readonly Kind<ClusterNode> Node = new Kind<ClusterNode>(
        "cluster node",
        Win32.NodeNotFound,
        (connection, name) =>
        {
            using var node = connection.OpenNode(name);
            return new ClusterNode(connection.Cluster, node);
        },
        connection => Listing(connection, Listed.Nodes, Node!, byName: true));

    internal static readonly Kind<ClusterGroup> Group = new Kind<ClusterGroup>(
        "cluster group",
        Win32.GroupNotFound,
        (connection, name) =>
        {
            using var group = Win32.Check(ClusApi.OpenClusterGroup(connection.Handle, name));
            return new ClusterGroup(connection, group);
        },
        ClusterGroup.All,
        isHidden: group => group.GroupType == GroupType.ClusterSharedVolume);

    internal static readonly Kind<ClusterResource> Resource = new Kind<ClusterResource>(
        "cluster resource",
        Win32.ResourceNotFound,
        (connection, name) =>
        {
            using var resource = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, name));
            return new ClusterResource(connection, resource);
        },
        ClusterResource.All,
        isHidden: resource => resource.OwnerGroup.GroupType == GroupType.ClusterSharedVolume && resource.ResourceType.Equals(AddClusterDiskCommand.ResourceType));

    internal static readonly Kind<ClusterResourceType> ResourceType = new Kind<ClusterResourceType>(
        "cluster resource type",
        Win32.ResourceTypeNotFound,
        (connection, name) =>
        {
            var listed = connection.List(Listed.ResourceTypes).FirstOrDefault(type => string.Equals(type.Name, name, StringComparison.OrdinalIgnoreCase));
            return new ClusterResourceType(connection.Cluster, listed.Name ?? throw new Win32Failure(Win32.ResourceTypeNotFound));
        },
        connection => connection.List(Listed.ResourceTypes).Select(type => new ClusterResourceType(connection.Cluster, type.Name)));

    internal static readonly Kind<ClusterNetwork> Network = new Kind<ClusterNetwork>(
        "cluster network",
        Win32.NetworkNotFound,
        (connection, name) =>
        {
            using var network = Win32.Check(ClusApi.OpenClusterNetwork(connection.Handle, name));
            return new ClusterNetwork(connection.Cluster, network);
        },
        connection => Listing(connection, Listed.Networks, Network!));

    internal static readonly Kind<ClusterNetworkInterface> NetworkInterface = new Kind<ClusterNetworkInterface>(
        "cluster network interface",
        Win32.NetworkInterfaceNotFound,
        (connection, name) =>
        {
            using var networkInterface = Win32.Check(ClusApi.OpenClusterNetInterface(connection.Handle, name));
            var network = Network.Find(connection, networkInterface.AskText(Control.GetNetwork));
            return new ClusterNetworkInterface(network ?? throw new Win32Failure(Win32.NetworkNotFound), networkInterface);
        },
        connection => Listing(connection, Listed.NetworkInterfaces, NetworkInterface!));

    internal static readonly Kind<ClusterSharedVolume> SharedVolume = new Kind<ClusterSharedVolume>(
        "cluster shared volume",
        Win32.ResourceNotFound,
        (connection, name) =>
        {
            using var resource = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, name));
            if (!ClusterSharedVolume.Is(resource)) throw new Win32Failure(Win32.ResourceNotFound);
            return new ClusterSharedVolume(connection, resource);
        },
        connection => Listing(connection, Listed.SharedVolumes, SharedVolume!));

    internal static readonly Kind<ClusterGroupSet> GroupSet = new Kind<ClusterGroupSet>(
        "group set",
        Win32.GroupSetNotFound,
        (connection, name) =>
        {
            using var set = Win32.Check(ClusApi.OpenClusterGroupSet(connection.Handle, name));
            return new ClusterGroupSet(connection.Cluster, set);
        },
        connection => ClusterGroupSet.Names(connection).Select(name => connection.ReadOne(name, () => GroupSet!.Find(connection, name))).OfType<ClusterGroupSet>());

    internal static readonly Kind<ClusterAffinityRule> AffinityRule = Among(
        "affinity rule",
        Win32.NotFound,
        connection => connection.Handle.AskTexts(Control.GetAffinityRuleNames)
            .Select(name => connection.ReadOne(name, () => new ClusterAffinityRule(connection, name))).OfType<ClusterAffinityRule>());

    internal static readonly Kind<ClusterFaultDomain> FaultDomain = Among("fault domain", 0, ClusterFaultDomain.All);

    /// <summary>
    /// Parses a name as a wildcard pattern. Returns null if it has no wildcards, or is invalid, as with an unclosed bracket.
    /// </summary>
    internal static WildcardPattern? Pattern(string name)
    {
        if (!WildcardPattern.ContainsWildcardCharacters(name)) return null;
        try
        {
            var pattern = new WildcardPattern(name, WildcardOptions.IgnoreCase);
            _ = pattern.IsMatch(string.Empty);
            return pattern;
        }
        catch (WildcardPatternException)
        {
            return null;
        }
    }

    // Creates a finder that looks names up in the full list, for kinds of object that the API cannot open by name.
    private static Kind<T> Among<T>(string noun, uint notFoundCode, Func<Connection, IEnumerable<T>> all) where T : ClusterObject => new Kind<T>(
        noun, notFoundCode, (connection, name) => all(connection).FirstOrDefault(item => item.Equals(name)) ?? throw new Win32Failure(Win32.ResourceNotFound), all);

    private static IEnumerable<T> Listing<T>(Connection connection, Listed listed, Kind<T> kind, bool byName = false) where T : ClusterObject =>
        connection.List(listed).Select(item => connection.ReadOne(item.Name, () => kind.Find(connection, byName ? item.Name : item.Id))).OfType<T>();
}
