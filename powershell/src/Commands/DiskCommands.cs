using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Implements Get-ClusterAvailableDisk, which lists the shared disks that are not yet cluster resources.</summary>
[Cmdlet(VerbsCommon.Get, "ClusterAvailableDisk")]
[OutputType(typeof(ClusterDiskInfo))]
public sealed class GetClusterAvailableDiskCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public override string? Cluster { get; set; }

    /// <summary>
    /// Restricts the result to these disks from Get-Disk. PowerShell binds each piped object to both this parameter and InputObject.
    /// </summary>
    [Parameter(ValueFromPipeline = true)]
    public PSObject? Disk { get; set; }

    [Parameter]
    public SwitchParameter All { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var numbers = Disk is null || (MyInvocation.ExpectingInput && NumberOf(Disk) is null && ReferenceEquals(Unwrap(Disk), Unwrap(InputObject))) ? null
            : (LanguagePrimitives.GetEnumerable(Disk)?.Cast<object?>() ?? [Disk]).Select(NumberOf).ToList();
        if (numbers?.Contains(null) == true)
        {
            this.WriteAdvisory("-Disk has no effect, because it is not a disk with a Number, as Get-Disk returns.");
            numbers = null;
        }
        foreach (var disk in Available(connection, All, each => numbers?.Contains(each.Number) != false)) WriteObject(disk);
    }

    private protected override ClusterObject Convert(object? input) =>
        input is not ClusterDiskInfo && NumberOf(Disk) != null && ReferenceEquals(Unwrap(Disk), input) ? Connect(Cluster).Cluster : base.Convert(input);

    /// <summary>Returns the Number property of a disk object, as from Get-Disk, or null if the object has none.</summary>
    internal static uint? NumberOf(object? disk) =>
        disk != null && PSObject.AsPSObject(disk).Properties["Number"]?.Value is { } value && LanguagePrimitives.TryConvertTo(value, out uint number) ? number : null;

    internal static IEnumerable<ClusterDiskInfo> Available(Connection connection, bool includesUnshared, Func<ClusterDiskInfo, bool>? isWanted = null)
    {
        const uint IncludeNonSharedDisks = 4;
        using var type = new ResourceTypeReference(connection.Handle, AddClusterDiskCommand.ResourceType);
        var list = includesUnshared
            ? type.Ask(Control.GetAvailableDisksByFlags, [.. BitConverter.GetBytes(IncludeNonSharedDisks), .. Guid.Empty.ToByteArray()])
            : type.Ask(Control.GetAvailableDisks);
        var disks = ClusterDiskInfo.Read(connection.Cluster, list).Where(each => isWanted?.Invoke(each) != false).ToList();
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
                bool IsMeant(ClusterDiskInfo item) => listed is null ? item.Number == GetClusterAvailableDiskCommand.NumberOf(input) : item.Id == listed.Id;
                var disk = GetClusterAvailableDiskCommand.Available(connection, includesUnshared: false).FirstOrDefault(IsMeant)
                    ?? (listed is null ? null : GetClusterAvailableDiskCommand.Available(connection, includesUnshared: true).FirstOrDefault(IsMeant));
                if (disk is null) throw Errors.Argument($"'{input}' is not a disk that is available to the cluster. Use Get-ClusterAvailableDisk.");
                var name = listed != null && Kinds.Resource.Find(connection, listed.Name) is null ? listed.Name : disk.Name;
                var added = Perform(connection, "disk add", ("id", disk.IsGpt ? disk.Id : $"{Convert.ToUInt32(disk.Id, 16)}"), ("name", name));
                WriteObject(Kinds.Resource.Find(connection, added.Value));
            });
        }
    }
}
