using System.Collections.ObjectModel;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// The result of Get-ClusterOwnerNode: a group's preferred owners in order, or the possible owners of a resource or resource type.
/// </summary>
public sealed class ClusterOwnerNodeList
{
    internal ClusterOwnerNodeList(ClusterObject clusterObject, Collection<ClusterNode> owners)
    {
        ClusterObject = clusterObject;
        OwnerNodes = owners;
    }

    public ClusterObject ClusterObject { get; }

    public Collection<ClusterNode> OwnerNodes { get; }

    public override string ToString() => string.Join(",", OwnerNodes.Select(node => node.Name));
}
