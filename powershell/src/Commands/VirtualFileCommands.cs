using System.Collections.Generic;
using System.IO;
using System.Management.Automation;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Exports a cluster's configuration as a JSON cluster file (docs/guides/cluster-files.md).</summary>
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

/// <summary>Creates the cluster that a JSON cluster file describes, or updates an existing cluster to match the file.</summary>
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

        // Without -Cluster, the name in the file selects the cluster. Unlike other cmdlets, do not default to the local cluster.
        var changes = Json.Read(Clusctl.Call(Cluster, command, new[] { file }, WriteWarning));
        foreach (var change in changes.Elements()) WriteObject(new VirtualClusterChange(change));
    }
}

/// <summary>One change that Import-VirtualCluster makes, or previews, so that a cluster matches a cluster file.</summary>
public sealed class VirtualClusterChange
{
    internal VirtualClusterChange(XElement json)
    {
        Action = json.Member("action");
        Kind = json.Member("kind");
        Name = json.Member("name");
        Detail = json.Member("detail");
    }

    /// <summary>The kind of change: "add", "change" or "remove".</summary>
    public string? Action { get; }

    public string? Kind { get; }

    public string? Name { get; }

    public string? Detail { get; }

    public override string ToString() => $"{Action} {Kind} {Name}";
}
