using System;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The sites that a cluster in a domain gets by itself, each named after a client subnet of its nodes.</summary>
internal static class SubnetSites
{
    internal static void Create(Connection connection)
    {
        if (connection.Cluster.Domain.Length > 0) Assign(connection, _ => true);
    }

    /// <summary>Places a new node, as long as the cluster uses such sites.</summary>
    internal static void Extend(Connection connection, NodeHandle handle)
    {
        if (connection.Cluster.Domain.Length == 0) return;
        var names = Kinds.Network.All(connection).Select(SiteOf).ToList();
        if (!new FaultDomains(connection).Entries.Any(entry => entry.Parent != null && names.Contains(entry.Parent.Name))) return;
        var added = handle.AskText(Control.GetName);
        Assign(connection, node => string.Equals(node, added, StringComparison.OrdinalIgnoreCase));
    }

    private static string? SiteOf(ClusterNetwork network) => network.Role == ClusterNetworkRole.ClusterAndClient && network.Ipv4Addresses.Count > 0
        ? $"Site {network.Address}/{network.Ipv4PrefixLengths[0]}"
        : null;

    private static void Assign(Connection connection, Func<string, bool> isMeant)
    {
        var places = Kinds.NetworkInterface.All(connection)
            .Where(each => isMeant(each.Node))
            .OrderBy(each => each.Network.Name, StringComparer.OrdinalIgnoreCase)
            .Select(each => (each.Node, Site: SiteOf(each.Network)))
            .ToList();
        FaultDomains.Change(connection, tree =>
        {
            foreach (var (node, site) in places)
            {
                if (site != null && tree.Find(node) is { Parent: null } entry) entry.Parent = tree.Find(site) ?? tree.Add(site, FaultDomainType.Site);
            }
        });
    }
}
