namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>An affinity rule, which keeps groups together on the same node or fault domain, or apart.</summary>
public sealed class ClusterAffinityRule : ClusterObject
{
    internal ClusterAffinityRule(Connection connection, string name) : base(connection.Cluster, name)
    {
        using var rule = Open(connection);
        Id = rule.AskText(Control.GetId);
        Read(rule);
    }

    public string Name => Label;

    public RuleType RuleType => (RuleType)Number();

    public string[] Groups { get; private set; } = null!;

    public uint Enabled { get => Number(); set => Set(value); }

    public uint SoftAntiAffinity { get => Number(); set => Set(value); }

    public string Id { get; }

    public override void Update() => Use((_, rule) => Read(rule));

    internal override IControlled Open(Connection connection) => new AffinityRuleReference(connection.Handle, Label);

    private bool Read(IControlled rule)
    {
        Groups = rule.AskTexts(Control.GetGroups);
        Keep(rule.Ask(Control.GetCommonProperties), rule.Ask(Control.GetFixedCommonProperties));
        return true;
    }
}
