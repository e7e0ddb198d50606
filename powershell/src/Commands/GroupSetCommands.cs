using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet(VerbsCommon.Get, "ClusterGroupSet", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterGroupSet))]
public sealed class GetClusterGroupSetCommand : CimClusterCommand
{
    [Parameter(Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = ByName)]
    public string[]? Name { get; set; }

    [Parameter(ParameterSetName = ByName)]
    public bool[]? IsGlobal { get; set; }

    private protected override void Process(Connection connection) =>
        WriteObject(Named(connection, Kinds.GroupSet, Name).Where(set => IsGlobal?.Contains(set.IsGlobal) != false), enumerateCollection: true);
}

/// <summary>Implements Get-ClusterGroupSetDependency, which returns the group sets that match all given filter parameters.</summary>
[Cmdlet(VerbsCommon.Get, "ClusterGroupSetDependency")]
[OutputType(typeof(ClusterGroupSet))]
public sealed class GetClusterGroupSetDependencyCommand : CimClusterCommand
{
    private const string Only = "GetSetFrom3";

    [Parameter(ParameterSetName = Only)]
    public string? ContainedGroup { get; set; }

    [Parameter(ParameterSetName = Only)]
    public string? Name { get; set; }

    [Parameter(ParameterSetName = Only)]
    public string? Provider { get; set; }

    [Parameter(ParameterSetName = Only)]
    public string? DependentGroup { get; set; }

    private protected override void Process(Connection connection)
    {
        var contained = ContainedGroup is null ? null : One(connection, Kinds.Group, ContainedGroup).Name;
        var provider = Provider is null ? null : One(connection, Kinds.GroupSet, Provider).Name;
        var needed = DependentGroup is null ? null : NeededBy(connection, One(connection, Kinds.Group, DependentGroup));
        var sets = Named(connection, Kinds.GroupSet, Name is null ? null : new[] { Name })
            .Where(set => contained is null || set.GroupNames.Contains(contained))
            .Where(set => provider is null || set.ProviderNames.Contains(provider))
            .Where(set => needed?.Contains(set.Name) != false);
        WriteObject(sets, enumerateCollection: true);
    }

    // Returns the names of the group sets on which a group depends, either directly or through the set that contains it.
    private static HashSet<string> NeededBy(Connection connection, ClusterGroup group)
    {
        using var handle = group.Open(connection);
        var through = Kinds.GroupSet.All(connection).Where(set => set.GroupNames.Contains(group.Name)).SelectMany(set => set.ProviderNames);
        return new HashSet<string>(handle.AskTexts(Control.GetProviderSetsOfGroup).Concat(through));
    }
}

/// <summary>Base class of the cmdlets that create a group set. If adding a group or provider fails, the new set is deleted again.</summary>
public abstract class NewGroupSetCommand : CimClusterCommand
{
    private protected void Fill(Connection connection, GroupSetHandle made, string[]? groups, string[]? providers)
    {
        using var handle = Win32.Check(made);
        try
        {
            foreach (var group in groups ?? Array.Empty<string>()) AddClusterGroupToSetCommand.Add(connection, handle, group);
            if (providers != null) AddClusterGroupSetDependencyCommand.SetProviders(connection, handle, providers);
        }
        catch (Exception failure) when (failure is Win32Failure or ClusterCmdletException)
        {
            RemoveClusterGroupSetCommand.Remove(connection, handle);
            throw;
        }

        WriteObject(new ClusterGroupSet(connection.Cluster, handle));
    }
}

[Cmdlet(VerbsCommon.New, "ClusterGroupSet")]
[OutputType(typeof(ClusterGroupSet))]
public sealed class NewClusterGroupSetCommand : NewGroupSetCommand
{
    private const string Only = "CreateSet0";

    [Parameter(Position = 0, Mandatory = true, ParameterSetName = Only)]
    public string? Name { get; set; }

    [Parameter(ParameterSetName = Only)]
    public string[]? Group { get; set; }

    [Parameter(ParameterSetName = Only)]
    public string[]? Providers { get; set; }

    private protected override void Process(Connection connection) => Attempt(
        $"creating the group set '{Name}'", () => Fill(connection, ClusApi.CreateClusterGroupSet(connection.Handle, Name!), Group, Providers));
}

[Cmdlet(VerbsCommon.New, "ClusterAvailabilitySet")]
[OutputType(typeof(ClusterGroupSet))]
public sealed class NewClusterAvailabilitySetCommand : NewGroupSetCommand
{
    private const string Only = "CreateAvailabilitySet1";

    [Parameter(Position = 0, Mandatory = true, ParameterSetName = Only)]
    public string? Name { get; set; }

    [Parameter(ParameterSetName = Only)]
    public string[]? Group { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = Only)]
    public uint UpdateDomains { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = Only)]
    public uint FaultDomains { get; set; }

    [Parameter(ParameterSetName = Only)]
    public bool ReserveSpareNode { get; set; }

    private protected override void Process(Connection connection) => Attempt($"creating the availability set '{Name}'", () =>
    {
        var config = new AvailabilitySetConfig
        {
            Version = 1,
            UpdateDomains = UpdateDomains,
            FaultDomains = FaultDomains,
            ReserveSpareNode = ReserveSpareNode ? 1 : 0,
        };
        Fill(connection, ClusApi.CreateClusterAvailabilitySet(connection.Handle, Name!, ref config), Group, null);
    });
}

public abstract class GroupSetCommand : CimObjectCommand<ClusterGroupSet>
{
    private protected override Kind<ClusterGroupSet> Kind => Kinds.GroupSet;

    private protected override ClusterGroupSet? Act(Connection connection, ClusterGroupSet item)
    {
        using var handle = item.OpenSet(connection);
        Act(connection, item, handle);
        return new ClusterGroupSet(connection.Cluster, handle);
    }

    private protected abstract void Act(Connection connection, ClusterGroupSet set, GroupSetHandle handle);
}

[Cmdlet(VerbsCommon.Set, "ClusterGroupSet", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterGroupSet))]
public sealed class SetClusterGroupSetCommand : GroupSetCommand
{
    /// <summary>The older name of -StartupDelayTrigger.</summary>
    [Parameter]
    public StartupSettingType StartupSetting { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    public StartupSettingType StartupDelayTrigger { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    [Alias("Count")]
    public uint StartupCount { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    public bool IsGlobal { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    [Alias("Delay")]
    public uint StartupDelay { get; set; }

    private protected override void Act(Connection connection, ClusterGroupSet set, GroupSetHandle handle) => set.Store(
        connection,
        (nameof(StartupSetting), IfGiven(nameof(StartupDelayTrigger), StartupDelayTrigger) ?? IfGiven(nameof(StartupSetting), StartupSetting)),
        (nameof(StartupCount), IfGiven(nameof(StartupCount), StartupCount)),
        (nameof(IsGlobal), IfGiven(nameof(IsGlobal), IsGlobal)),
        (nameof(StartupDelay), IfGiven(nameof(StartupDelay), StartupDelay)));
}

[Cmdlet(VerbsCommon.Remove, "ClusterGroupSet", DefaultParameterSetName = ByName, SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.High)]
[OutputType(typeof(ClusterGroupSet))]
public sealed class RemoveClusterGroupSetCommand : CimObjectCommand<ClusterGroupSet>
{
    private const uint CircularDependency = 1059;

    private protected override Kind<ClusterGroupSet> Kind => Kinds.GroupSet;

    private protected override ClusterGroupSet? Act(Connection connection, ClusterGroupSet item)
    {
        if (!ShouldProcess(item.Name)) return null;
        using var handle = item.OpenSet(connection);
        Remove(connection, handle);
        return item;
    }

    /// <summary>Deletes a group set. Removes its groups from the set first, because the API deletes only an empty set.</summary>
    internal static void Remove(Connection connection, GroupSetHandle set)
    {
        // The API refuses to delete a set with dependents, which must then keep its groups.
        var dependents = TestInterface.Request(connection.Cluster.Label, "groupset dependents", ("id", set.AskText(Control.GetId)));
        var members = new Queue<string>(dependents.HasElements ? [] : set.AskTexts(Control.GetGroups));
        for (var refusals = 0; members.Count > 0;)
        {
            var group = members.Dequeue();
            try
            {
                RemoveClusterGroupFromSetCommand.TakeOut(connection, group);
                refusals = 0;
            }
            catch (Win32Failure failure) when (failure.Code == CircularDependency && refusals++ < members.Count)
            {
                members.Enqueue(group); // a group can leave a global set only after the members that depend on it
            }
        }

        Win32.Check(ClusApi.DeleteClusterGroupSet(set));
    }
}

[Cmdlet(VerbsCommon.Add, "ClusterGroupToSet", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterGroupSet))]
public sealed class AddClusterGroupToSetCommand : GroupSetCommand
{
    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByName)]
    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByObject)]
    public string? Group { get; set; }

    private protected override void Act(Connection connection, ClusterGroupSet set, GroupSetHandle handle) => Add(connection, handle, Group!);

    internal static void Add(Connection connection, GroupSetHandle set, string name)
    {
        using var group = Win32.Check(ClusApi.OpenClusterGroup(connection.Handle, One(connection, Kinds.Group, name).Key));
        Win32.Check(ClusApi.ClusterAddGroupToGroupSet(set, group));
    }
}

[Cmdlet(VerbsCommon.Remove, "ClusterGroupFromSet", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterGroupSet))]
public sealed class RemoveClusterGroupFromSetCommand : GroupSetCommand
{
    [Parameter(Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = ByName)]
    [Alias("Set")]
    [ValidateNotNull]
    public override string[]? Name { get; set; }

    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByName)]
    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByObject)]
    public string? Group { get; set; }

    // Removes the group from the set. Checks the membership first, because the API would remove the group from whichever set contains it.
    private protected override void Act(Connection connection, ClusterGroupSet set, GroupSetHandle handle)
    {
        var group = One(connection, Kinds.Group, Group);
        if (!set.GroupNames.Contains(group.Name)) throw Errors.Refused($"The clustered role '{group.Name}' is not in the group set '{set.Name}'.");
        TakeOut(connection, group.Key);
    }

    internal static void TakeOut(Connection connection, string name)
    {
        using var group = Win32.Check(ClusApi.OpenClusterGroup(connection.Handle, name));
        Win32.Check(ClusApi.ClusterRemoveGroupFromGroupSet(group));
    }
}

public abstract class GroupSetProviderCommand : GroupSetCommand
{
    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByName)]
    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByObject)]
    public string? Provider { get; set; }
}

[Cmdlet(VerbsCommon.Add, "ClusterGroupSetDependency", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterGroupSet))]
public sealed class AddClusterGroupSetDependencyCommand : GroupSetProviderCommand
{
    private protected override void Act(Connection connection, ClusterGroupSet set, GroupSetHandle handle) =>
        SetProviders(connection, handle, set.ProviderNames.Append(Provider!));

    /// <summary>
    /// Replaces the sets on which a group set depends. Uses a dependency expression, the only way to give a set several providers.
    /// </summary>
    internal static void SetProviders(Connection connection, GroupSetHandle set, IEnumerable<string> names)
    {
        var terms = names.Select(name => $"[{One(connection, Kinds.GroupSet, name).Id}]").Distinct();
        var status = ClusApi.SetClusterGroupSetDependencyExpression(set, string.Join(" and ", terms));
        if (status == Win32.InvalidParameter)
        {
            throw new Win32Failure(status, "Both sets need a role, the provider must not wait for the other, and a global set needs a global provider.");
        }

        Win32.Check(status);
    }
}

[Cmdlet(VerbsCommon.Remove, "ClusterGroupSetDependency", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterGroupSet))]
public sealed class RemoveClusterGroupSetDependencyCommand : GroupSetProviderCommand
{
    private protected override void Act(Connection connection, ClusterGroupSet set, GroupSetHandle handle)
    {
        using var provider = One(connection, Kind, Provider).OpenSet(connection);
        Win32.Check(ClusApi.RemoveClusterGroupSetDependency(handle, provider));
    }
}
