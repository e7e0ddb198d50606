using System.Collections.Generic;
using System.IO;
using System.Management.Automation;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Describes a cluster as a file of docs/guides/cluster-files.md.</summary>
[Cmdlet(VerbsData.Export, "VirtualCluster")]
[OutputType(typeof(string), typeof(FileInfo))]
public sealed class ExportVirtualClusterCommand : ClusterCommand
{
    [Parameter(Position = 0)]
    public string? Path { get; set; }

    [Parameter(ValueFromPipeline = true)]
    public string? Cluster { get; set; }

    [Parameter]
    public SwitchParameter IncludeSecrets { get; set; }

    private protected override void Process()
    {
        var file = Path is null ? null : GetUnresolvedProviderPathFromPSPath(Path);
        var command = new List<string> { "export" };
        if (file != null) command.AddRange(new[] { "--output", file });
        if (IncludeSecrets) command.Add("--secrets");
        var text = Clusctl.Call(TestInterface.Resolve(Cluster), command, warn: WriteWarning);
        WriteObject(file is null ? text : new FileInfo(file));
    }
}

/// <summary>Makes the cluster of such a file, or changes it until it is as the file says.</summary>
[Cmdlet(VerbsData.Import, "VirtualCluster", SupportsShouldProcess = true)]
[OutputType(typeof(VirtualClusterChange))]
public sealed class ImportVirtualClusterCommand : ClusterCommand
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true)]
    public string? Path { get; set; }

    [Parameter]
    public string? Cluster { get; set; }

    private protected override void Process()
    {
        var file = GetUnresolvedProviderPathFromPSPath(Path);
        var command = new List<string> { "apply", "--json" };
        if (!ShouldProcess($"Applying {file}.", $"Are you sure you want to apply {file}?", CommandName, out var reason))
        {
            if (reason != ShouldProcessReason.WhatIf) return;
            command.Add("--dry-run");
        }

        // Without -Cluster the file names the cluster, not this computer.
        var changes = Json.Read(Clusctl.Call(Cluster, command, new[] { file }, WriteWarning));
        foreach (var change in changes.Elements()) WriteObject(new VirtualClusterChange(change));
    }
}

/// <summary>One difference between a file and its cluster.</summary>
public sealed class VirtualClusterChange
{
    internal VirtualClusterChange(XElement json)
    {
        Action = json.Member("action");
        Kind = json.Member("kind");
        Name = json.Member("name");
        Detail = json.Member("detail");
    }

    /// <summary>add, change or remove.</summary>
    public string? Action { get; }

    public string? Kind { get; }

    public string? Name { get; }

    public string? Detail { get; }

    public override string ToString() => $"{Action} {Kind} {Name}";
}
