using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

public sealed class ClusterResourceType : ClusterObject
{
    internal ClusterResourceType(Cluster cluster, string name) : base(cluster, name)
    {
    }

    public string AdminExtensions => string.Join(",", Texts().Cast<string>());

    public ClusterResourceAndResourceTypeCharacteristics Characteristics =>
        (ClusterResourceAndResourceTypeCharacteristics)Use((_, type) => type.AskNumber(Control.GetCharacteristics));

    public Cluster Cluster => Home;

    public uint DeadlockTimeout { get => Number(); set => Set(value); }

    public string Description { get => Text(); set => Set(value); }

    public string DisplayName { get => Text("Name"); set => Set(value, "Name"); }

    public string DllName => Text();

    public StringCollection DumpLogQuery { get => Texts(); set => Set(value); }

    public ulong DumpPolicy { get => LargeNumber(); set => Set(value); }

    public StringCollection DumpServices { get => Texts(); set => Set(value); }

    public StringCollection EnabledEventLogs { get => Texts(); set => Set(value); }

    public ulong WprStartAfter { get => LargeNumber(); set => Set(value); }

    public StringCollection WprProfiles { get => Texts(); set => Set(value); }

    public string Id => Label;

    public uint IsAlivePollInterval { get => Number(); set => Set(value); }

    public uint LooksAlivePollInterval { get => Number(); set => Set(value); }

    public uint MaximumMonitors { get => Number(); set => Set(value); }

    public string Name => Label;

    public uint PendingTimeout { get => Number(); set => Set(value); }

    /// <summary>Returns the nodes that can host resources of this type.</summary>
    internal IEnumerable<ClusterNode> PossibleOwners(Connection connection)
    {
        const uint nodes = 1; // the CLUSTER_RESOURCE_TYPE_ENUM flag that lists possible owner nodes
        var list = Win32.Check(ClusApi.ClusterResourceTypeOpenEnum(connection.Handle, Label, nodes));
        try
        {
            return Items
                .Names((uint index, out uint type, char[] name, ref uint length) => ClusApi.ClusterResourceTypeEnum(list, index, out type, name, ref length))
                .Select(connection.Node);
        }
        finally
        {
            _ = ClusApi.ClusterResourceTypeCloseEnum(list);
        }
    }

    internal override IControlled Open(Connection connection) => new ResourceTypeReference(connection.Handle, Label);
}
