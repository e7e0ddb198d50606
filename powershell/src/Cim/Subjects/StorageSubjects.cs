using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Runtime.InteropServices;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>The disk of a resource, or an available one. That is named as the resource that it would become.</summary>
internal sealed class DiskSubject : Subject
{
    internal DiskSubject(Scope scope, CimClass type, string resource, ClusterDiskInfo disk) : base(scope, type, resource) => Disk = disk;

    internal ClusterDiskInfo Disk { get; }

    private uint? Signature => Disk.IsGpt ? null : Convert.ToUInt32(Disk.Id, 16);

    protected override object? Own(string member) => member switch
    {
        "Id" => Signature?.ToString(CultureInfo.InvariantCulture) ?? Disk.Id,
        "Name" or "Number" => Disk.Number,
        "GptGuid" => Disk.IsGpt ? Disk.Id : null,
        "Signature" => Signature,
        "Size" => Disk.Size,
        "ResourceName" => Name,
        "Node" => Source.Node,
        "ConnectedNodes" => Scope.Connection.List(Listed.Nodes).Select(node => node.Name).ToArray(),
        _ => base.Own(member),
    };
}

internal sealed class PartitionSubject : Subject
{
    private const uint Syntax = 0x000D0001;
    private const uint GetMountPoints = 0x00000211;
    private const int Megabyte = 1 << 20;

    private readonly ResourceSubject resource;
    private readonly Info info;

    private PartitionSubject(ResourceSubject resource, CimClass type, Info info) : base(resource.Scope, type, resource.Name)
    {
        this.resource = resource;
        this.info = info;
    }

    internal uint Number => info.PartitionNumber;

    public override void Dispose()
    {
        resource.Dispose();
        base.Dispose();
    }

    internal static IEnumerable<Subject> Read(ResourceSubject resource, CimClass type, byte[] list) => PropertyList.Values(list)
        .Where(value => value.Syntax == Syntax)
        .Select(value => new PartitionSubject(resource, type, Structure.Read<Info>(list, value.Start, value.Size)));

    protected override object? Own(string member) => member switch
    {
        // Scripts compare it with the VolumeName of a shared volume, which ends in a backslash.
        "Path" => info.DeviceName.EndsWith("}", StringComparison.Ordinal) && resource.IsSharedVolume ? info.DeviceName + '\\' : info.DeviceName,
        "VolumeLabel" => info.VolumeLabel,
        "FileSystem" => info.FileSystem,
        "FileSystemFlags" => info.FileSystemFlags,
        "MaximumComponentLength" => info.MaximumComponentLength,
        "SerialNumber" => info.SerialNumber,
        "PartitionNumber" => Number,
        "TotalSize" => info.TotalSize / Megabyte,
        "FreeSpace" => info.FreeSize / Megabyte,
        "VolumeGuid" => info.VolumeGuid.ToString(),
        "MountPoints" => resource.TryAskTexts(GetMountPoints, BitConverter.GetBytes(Number)),
        _ => base.Own(member),
    };

    /// <summary>CLUS_PARTITION_INFO_EX.</summary>
    [StructLayout(LayoutKind.Sequential, CharSet = CharSet.Unicode)]
    private struct Info
    {
        public uint Flags;
        [MarshalAs(UnmanagedType.ByValTStr, SizeConst = 260)]
        public string DeviceName;
        [MarshalAs(UnmanagedType.ByValTStr, SizeConst = 260)]
        public string VolumeLabel;
        public uint SerialNumber;
        public uint MaximumComponentLength;
        public uint FileSystemFlags;
        [MarshalAs(UnmanagedType.ByValTStr, SizeConst = 32)]
        public string FileSystem;
        public ulong TotalSize;
        public ulong FreeSize;
        public uint DeviceNumber;
        public uint PartitionNumber;
        public Guid VolumeGuid;
    }
}

internal sealed class VolumeSubject : Subject
{
    private readonly ClusterSharedVolumeInfo info;

    internal VolumeSubject(Subject resource, CimClass type, ClusterSharedVolumeInfo info) : base(resource.Scope, type, resource.Name) =>
        this.info = info;

    internal uint PartitionNumber => info.PartitionNumber;

    protected override object? Own(string member) => member switch
    {
        "Name" => info.FriendlyVolumeName,
        "VolumeName" => info.VolumeName,
        "VolumeOffset" => info.VolumeOffset,
        "FaultState" => (uint)info.FaultState,
        "BackupState" => info.BackupInProgress ? 1u : 0u,
        _ => base.Own(member),
    };
}

internal static class Structure
{
    /// <summary>Reads a value of a list as a structure. Members beyond its size are zero.</summary>
    internal static T Read<T>(byte[] list, int start, int size) where T : struct
    {
        var bytes = new byte[Marshal.SizeOf<T>()];
        Array.Copy(list, start, bytes, 0, Math.Min(size, bytes.Length));
        var pinned = GCHandle.Alloc(bytes, GCHandleType.Pinned);
        try
        {
            return Marshal.PtrToStructure<T>(pinned.AddrOfPinnedObject());
        }
        finally
        {
            pinned.Free();
        }
    }
}
