using System;
using System.Collections.Generic;
using System.Linq;
using System.Text;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet(VerbsCommon.Get, "ClusterFaultDomain", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterFaultDomain))]
public sealed class GetClusterFaultDomainCommand : CimClusterCommand
{
    [Parameter(Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = ByName)]
    public string[]? Name { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Alias("FaultDomainType")]
    public FaultDomainType[]? Type { get; set; }

    [Parameter(ParameterSetName = ByName)]
    public string[]? Id { get; set; }

    private protected override void Process(Connection connection) => WriteObject(
        Named(connection, Kinds.FaultDomain, Name).Where(domain => Type?.Contains(domain.Type) != false && HasId(domain, Id)), enumerateCollection: true);

    internal static bool HasId(ClusterFaultDomain domain, string[]? ids) => ids?.Contains(domain.Id, StringComparer.OrdinalIgnoreCase) != false;
}

[Cmdlet(VerbsCommon.New, "ClusterFaultDomain")]
[OutputType(typeof(ClusterFaultDomain))]
public sealed class NewClusterFaultDomainCommand : CimClusterCommand
{
    private const string Only = "CreateFaultDomain0";

    [Parameter(Mandatory = true, ParameterSetName = Only)]
    public string? Name { get; set; }

    [Parameter(ParameterSetName = Only)]
    [Alias("Parent")]
    public string? FaultDomain { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = Only)]
    [Alias("Type")]
    public FaultDomainType FaultDomainType { get; set; }

    [Parameter(ParameterSetName = Only)]
    public string? Description { get; set; }

    [Parameter(ParameterSetName = Only)]
    public string? Location { get; set; }

    [Parameter(ParameterSetName = Only)]
    public uint Flags { get; set; }

    private protected override void Process(Connection connection)
    {
        Perform(connection, "domain edit", ("name", Name), ("type", (int)FaultDomainType), ("parent", FaultDomain), ("description", Description), ("location", Location));
        WriteObject(One(connection, Kinds.FaultDomain, Name));
    }
}

public abstract class FaultDomainCommand : CimObjectCommand<ClusterFaultDomain>
{
    [Parameter(ParameterSetName = ByName)]
    [ValidateNotNull]
    public string[]? Id { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    public uint Flags { get; set; }

    private protected override Kind<ClusterFaultDomain> Kind => Kinds.FaultDomain;

    // Returns the fault domains to act on, with children before their parents, so that a wildcard can remove a whole branch.
    private protected override IEnumerable<ClusterFaultDomain> Select(Connection connection, string[]? names) =>
        base.Select(connection, names).Where(domain => GetClusterFaultDomainCommand.HasId(domain, Id)).OrderByDescending(domain => domain.Type);
}

[Cmdlet(VerbsCommon.Set, "ClusterFaultDomain", DefaultParameterSetName = ByName)]
[OutputType(typeof(ClusterFaultDomain))]
public sealed class SetClusterFaultDomainCommand : FaultDomainCommand
{
    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    public string? NewName { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    public string? Location { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    public string? Description { get; set; }

    /// <summary>The name of the new parent fault domain. An empty string moves the fault domain to the top level.</summary>
    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    [Alias("Parent")]
    public string? FaultDomain { get; set; }

    private protected override ClusterFaultDomain Act(Connection connection, ClusterFaultDomain item)
    {
        var parent = IsGiven(nameof(FaultDomain)) ? FaultDomain ?? string.Empty : null;
        Perform(connection, "domain edit", ("name", item.Name), ("newName", NewName), ("parent", parent), ("description", Description), ("location", Location));
        return One(connection, Kind, NewName ?? item.Name);
    }
}

[Cmdlet(VerbsCommon.Remove, "ClusterFaultDomain", DefaultParameterSetName = ByName, SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.High)]
[OutputType(typeof(ClusterFaultDomain))]
public sealed class RemoveClusterFaultDomainCommand : FaultDomainCommand
{
    private protected override ClusterFaultDomain? Act(Connection connection, ClusterFaultDomain item)
    {
        if (!ShouldProcess(item.Name)) return null;
        Perform(connection, "domain edit", ("name", item.Name), ("remove", true));
        return item;
    }
}

[Cmdlet(VerbsCommon.Get, "ClusterFaultDomainXML")]
[OutputType(typeof(string))]
public sealed class GetClusterFaultDomainXMLCommand : CimClusterCommand
{
    [Parameter(ParameterSetName = "GetFaultDomainXML2")]
    public uint Flags { get; set; }

    private protected override void Process(Connection connection) => WriteObject(Perform(connection, "topology get").Value.Replace("\n", Environment.NewLine));
}

[Cmdlet(VerbsCommon.Set, "ClusterFaultDomainXML")]
public sealed class SetClusterFaultDomainXMLCommand : CimClusterCommand
{
    private const string Only = "SetFaultDomainXML1";

    private readonly StringBuilder text = new StringBuilder();

    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true, ParameterSetName = Only)]
    [AllowEmptyString]
    public string? XML { get; set; }

    [Parameter(ParameterSetName = Only)]
    public uint Flags { get; set; }

    protected override void EndProcessing()
    {
        if (text.Length > 0) base.Process();
    }

    // Collect the piped XML for EndProcessing, because Get-Content delivers a file line by line.
    private protected override void Process() => text.AppendLine(XML);

    private protected override void Process(Connection connection) => Perform(connection, "topology set", ("xml", text.ToString()));
}
