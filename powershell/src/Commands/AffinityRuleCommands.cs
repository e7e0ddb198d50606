using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet(VerbsCommon.Get, "ClusterAffinityRule", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterAffinityRule))]
public sealed class GetClusterAffinityRuleCommand : CimClusterCommand
{
    [Parameter(Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = ByName)]
    public string[]? Name { get; set; }

    private protected override void Process(Connection connection) => WriteObject(Named(connection, Kinds.AffinityRule, Name), enumerateCollection: true);
}

[Cmdlet(VerbsCommon.New, "ClusterAffinityRule")]
[OutputType(typeof(ClusterAffinityRule))]
public sealed class NewClusterAffinityRuleCommand : CimClusterCommand
{
    private const string Only = "CreateAffinityRule0";

    [Parameter(Position = 0, Mandatory = true, ParameterSetName = Only)]
    public string? Name { get; set; }

    [Parameter(ParameterSetName = Only)]
    public RuleType RuleType { get; set; }

    private protected override void Process(Connection connection) => Attempt($"creating the affinity rule '{Name}'", () =>
    {
        Win32.Check(ClusApi.ClusterCreateAffinityRule(connection.Handle, Name!, (int)RuleType));
        WriteObject(new ClusterAffinityRule(connection, Name!));
    });
}

public abstract class AffinityRuleCommand : CimObjectCommand<ClusterAffinityRule>
{
    private protected override Kind<ClusterAffinityRule> Kind => Kinds.AffinityRule;

    /// <summary>
    /// Adds groups to an affinity rule, or removes them. Resolves all groups first, so that an unknown name changes nothing.
    /// </summary>
    private protected static ClusterAffinityRule ChangeGroups(
        Connection connection, ClusterAffinityRule rule, IEnumerable<ClusterGroup> groups, Func<ClusterHandle, string, GroupHandle, uint> change)
    {
        foreach (var group in groups.ToList())
        {
            using var handle = Win32.Check(ClusApi.OpenClusterGroup(connection.Handle, group.Key));
            Win32.Check(change(connection.Handle, rule.Name, handle));
        }

        return new ClusterAffinityRule(connection, rule.Name);
    }
}

[Cmdlet(VerbsCommon.Set, "ClusterAffinityRule", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterAffinityRule))]
public sealed class SetClusterAffinityRuleCommand : AffinityRuleCommand
{
    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    public RuleType RuleType { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    public uint Enabled { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    public uint SoftAntiAffinity { get; set; }

    private protected override ClusterAffinityRule Act(Connection connection, ClusterAffinityRule item)
    {
        item.Store(
            connection,
            (nameof(RuleType), IfGiven(nameof(RuleType), RuleType)),
            (nameof(Enabled), IfGiven(nameof(Enabled), Enabled)),
            (nameof(SoftAntiAffinity), IfGiven(nameof(SoftAntiAffinity), SoftAntiAffinity)));
        return new ClusterAffinityRule(connection, item.Name);
    }
}

[Cmdlet(VerbsCommon.Remove, "ClusterAffinityRule", DefaultParameterSetName = ByName, SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.High)]
[OutputType(typeof(ClusterAffinityRule))]
public sealed class RemoveClusterAffinityRuleCommand : AffinityRuleCommand
{
    private protected override ClusterAffinityRule? Act(Connection connection, ClusterAffinityRule item)
    {
        if (!ShouldProcess(item.Name)) return null;
        Win32.Check(ClusApi.ClusterRemoveAffinityRule(connection.Handle, item.Name));
        return item;
    }
}

public abstract class RuleGroupsCommand : AffinityRuleCommand
{
    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByName)]
    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByObject)]
    public string[]? Groups { get; set; }

    private protected IEnumerable<ClusterGroup> Members(Connection connection) => Groups!.Select(name => One(connection, Kinds.Group, name));
}

/// <summary>
/// Base class of the cmdlets that add shared volumes to an affinity rule, or remove them. The rule stores each volume's group.
/// </summary>
public abstract class RuleVolumesCommand : AffinityRuleCommand
{
    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByName)]
    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByObject)]
    public string[]? ClusterSharedVolumes { get; set; }

    private protected IEnumerable<ClusterGroup> Members(Connection connection) =>
        ClusterSharedVolumes!.Select(name => One(connection, Kinds.Resource, One(connection, Kinds.SharedVolume, name).Key).OwnerGroup);
}

[Cmdlet(VerbsCommon.Add, "ClusterGroupToAffinityRule", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterAffinityRule))]
public sealed class AddClusterGroupToAffinityRuleCommand : RuleGroupsCommand
{
    private protected override ClusterAffinityRule Act(Connection connection, ClusterAffinityRule item) =>
        ChangeGroups(connection, item, Members(connection), ClusApi.ClusterAddGroupToAffinityRule);
}

[Cmdlet(VerbsCommon.Remove, "ClusterGroupFromAffinityRule", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterAffinityRule))]
public sealed class RemoveClusterGroupFromAffinityRuleCommand : RuleGroupsCommand
{
    [Parameter(Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = ByName)]
    [Alias("Set")]
    [ValidateNotNull]
    public override string[]? Name { get; set; }

    private protected override ClusterAffinityRule Act(Connection connection, ClusterAffinityRule item) =>
        ChangeGroups(connection, item, Members(connection), ClusApi.ClusterRemoveGroupFromAffinityRule);
}

[Cmdlet(VerbsCommon.Add, "ClusterSharedVolumeToAffinityRule", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterAffinityRule))]
public sealed class AddClusterSharedVolumeToAffinityRuleCommand : RuleVolumesCommand
{
    private protected override ClusterAffinityRule Act(Connection connection, ClusterAffinityRule item) =>
        ChangeGroups(connection, item, Members(connection), ClusApi.ClusterAddGroupToAffinityRule);
}

[Cmdlet(VerbsCommon.Remove, "ClusterSharedVolumeFromAffinityRule", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterAffinityRule))]
public sealed class RemoveClusterSharedVolumeFromAffinityRuleCommand : RuleVolumesCommand
{
    [Parameter(Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = ByName)]
    [Alias("Set")]
    [ValidateNotNull]
    public override string[]? Name { get; set; }

    private protected override ClusterAffinityRule Act(Connection connection, ClusterAffinityRule item) =>
        ChangeGroups(connection, item, Members(connection), ClusApi.ClusterRemoveGroupFromAffinityRule);
}
