using System.Collections.Generic;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>A set of groups that start only after the sets on which it depends are ready.</summary>
public sealed class ClusterGroupSet : ClusterObject
{
    internal ClusterGroupSet(Cluster cluster, GroupSetHandle set) : base(cluster, set.AskText(Control.GetName))
    {
        Id = set.AskText(Control.GetId);
        Read(set);
    }

    public string Name => Label;

    public string[] GroupNames { get; private set; } = null!;

    public string[] ProviderNames { get; private set; } = null!;

    public StartupSettingType StartupDelayTrigger => (StartupSettingType)Number("StartupSetting");

    public uint StartupCount => Number();

    public bool IsGlobal => Number() != 0;

    public uint StartupDelay => Number();

    public bool IsAvailabilitySet => Number() != 0;

    public uint FaultDomains => Number();

    public uint UpdateDomains => Number();

    public bool ReserveSpareNode => Number() != 0;

    public ulong StatusInformation => LargeNumber();

    public string Id { get; }

    public override void Update() => Use((_, set) => Read(set));

    internal override string Key => Id;

    internal static List<string> Names(Connection connection)
    {
        var list = Win32.Check(ClusApi.ClusterGroupSetOpenEnum(connection.Handle));
        try
        {
            return Items.Names((uint index, out uint type, char[] name, ref uint length) =>
            {
                type = 0;
                return ClusApi.ClusterGroupSetEnum(list, index, name, ref length);
            });
        }
        finally
        {
            _ = ClusApi.ClusterGroupSetCloseEnum(list);
        }
    }

    internal override IControlled Open(Connection connection) => OpenSet(connection);

    internal GroupSetHandle OpenSet(Connection connection) => Win32.Check(ClusApi.OpenClusterGroupSet(connection.Handle, Key));

    private bool Read(IControlled set)
    {
        GroupNames = set.AskTexts(Control.GetGroups);
        ProviderNames = set.AskTexts(Control.GetProviderSets);
        Keep(set.Ask(Control.GetCommonProperties), set.Ask(Control.GetFixedCommonProperties));
        return true;
    }
}
