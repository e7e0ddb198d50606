using System.Collections.Generic;
using System.Linq;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>A fault domain: a site, rack, chassis or node.</summary>
public sealed class ClusterFaultDomain : ClusterObject
{
    private ClusterFaultDomain(Cluster cluster, XElement entry, IEnumerable<string> children) : base(cluster, entry.Member("name")!)
    {
        Id = entry.Member("id")!;
        Type = (FaultDomainType)(int)entry.Element("type");
        ParentName = entry.Member("parent")!;
        ChildrenNames = children.ToArray();
        Location = entry.Member("location")!;
        Description = entry.Member("description")!;
    }

    public string Name => Label;

    public FaultDomainType Type { get; }

    public string ParentName { get; }

    public string[] ChildrenNames { get; }

    public string Location { get; }

    public string Description { get; }

    public string Id { get; }

    internal static IEnumerable<ClusterFaultDomain> All(Connection connection)
    {
        var all = new ClusterTask(connection).Run("domain list").Elements().ToList();
        var children = all.ToLookup(each => each.Member("parent"), each => each.Member("name")!);
        return all.Select(each => new ClusterFaultDomain(connection.Cluster, each, children[each.Member("name")]));
    }

    internal override IControlled Open(Connection connection) => throw Errors.Argument($"The fault domain '{Label}' has no parameters.");
}
