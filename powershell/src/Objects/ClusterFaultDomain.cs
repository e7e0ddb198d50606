using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>A site, a rack, a chassis or a node.</summary>
public sealed class ClusterFaultDomain : ClusterObject
{
    internal ClusterFaultDomain(Cluster cluster, FaultDomains.Entry entry, IEnumerable<FaultDomains.Entry> children) : base(cluster, entry.Name)
    {
        Id = entry.Id;
        Type = entry.Type;
        ParentName = entry.Parent?.Name ?? string.Empty;
        ChildrenNames = children.Select(child => child.Name).ToArray();
        Location = entry.Location;
        Description = entry.Description;
    }

    public string Name => Label;

    public FaultDomainType Type { get; }

    public string ParentName { get; }

    public string[] ChildrenNames { get; }

    public string Location { get; }

    public string Description { get; }

    public string Id { get; }

    internal override IControlled Open(Connection connection) => throw Errors.Argument($"The fault domain '{Label}' has no parameters.");
}
