using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Disks that all nodes see and that are no resource of the cluster.</summary>
[Cmdlet(VerbsCommon.Get, "ClusterAvailableDisk")]
[OutputType(typeof(ClusterDiskInfo))]
public sealed class GetClusterAvailableDiskCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public override string? Cluster { get; set; }

    /// <summary>Taken and without effect: the disks of this computer are none of a virtual cluster.</summary>
    [Parameter(ValueFromPipeline = true)]
    public PSObject? Disk { get; set; }

    [Parameter]
    public SwitchParameter All { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        foreach (var disk in Available(connection)) WriteObject(disk);
    }

    internal static IEnumerable<ClusterDiskInfo> Available(Connection connection)
    {
        using var type = new ResourceTypeReference(connection.Handle, AddClusterDiskCommand.ResourceType);
        var disks = ClusterDiskInfo.Read(connection.Cluster, type.Ask(Control.GetAvailableDisks)).ToList();
        var names = ClusterTask.Texts(new ClusterTask(connection).Run("disk names", ("count", disks.Count)));
        for (var index = 0; index < disks.Count; ++index) disks[index].Name = names[index];
        return disks;
    }
}

[Cmdlet(VerbsCommon.Add, "ClusterDisk")]
[OutputType(typeof(ClusterResource))]
public sealed class AddClusterDiskCommand : ClusterCommand
{
    internal const string ResourceType = "Physical Disk";

    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true)]
    public PSObject[]? InputObject { get; set; }

    [Parameter]
    public string? Cluster { get; set; }

    private protected override void Process()
    {
        foreach (var input in InputObject!)
        {
            Attempt($"adding the disk '{input}'", () =>
            {
                var listed = input?.BaseObject as ClusterDiskInfo;
                var connection = listed is null ? Connect(Cluster) : Reconnect(listed.Cluster);
                // What the Storage module's Get-Disk returns is known by its number.
                var number = input?.Properties["Number"]?.Value;
                var disk = GetClusterAvailableDiskCommand.Available(connection)
                    .FirstOrDefault(item => listed is null ? LanguagePrimitives.Equals(item.Number, number) : item.Id == listed.Id);
                if (disk is null) throw Errors.Argument($"'{input}' is not a disk that is available to the cluster. Use Get-ClusterAvailableDisk.");
                var name = listed != null && Kinds.Resource.Find(connection, listed.Name) is null ? listed.Name : disk.Name;
                var added = Perform(connection, "disk add", ("id", disk.IsGpt ? disk.Id : $"{Convert.ToUInt32(disk.Id, 16)}"), ("name", name));
                WriteObject(Kinds.Resource.Find(connection, added.Value));
            });
        }
    }
}
