using System;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>A disk that can be added to the cluster, as Get-ClusterAvailableDisk returns it.</summary>
public sealed class ClusterDiskInfo
{
    private const uint Signature = 0x00050002;
    private const uint Guid = 0x000B0003;
    private const uint DiskNumber = 0x00070002;
    private const uint DiskSize = 0x000C0006;

    // The SCSI port of every simulated disk, taken from Microsoft's examples for Get-ClusterAvailableDisk and Add-ClusterDisk.
    private const uint ScsiPort = 3;

    private ClusterDiskInfo(Cluster cluster, byte[] list, IReadOnlyList<(uint Syntax, int Start, int Size)> values)
    {
        Cluster = cluster;
        foreach (var (syntax, start, size) in values)
        {
            switch (syntax)
            {
                case Signature: IsGpt = false; Id = $"0x{BitConverter.ToUInt32(list, start):X8}"; break;
                case Guid: IsGpt = true; Id = Control.Text(list, start, size); break;
                case DiskNumber: Number = BitConverter.ToUInt32(list, start); break;
                case DiskSize: Size = BitConverter.ToUInt64(list, start); break;
            }
        }

        Partitions = ClusterDiskPartitionInfo.Read(list, values).ToArray();
        Name = $"Cluster Disk {Number}";
    }

    public Cluster Cluster { get; }

    /// <summary>The GUID of a GPT disk, or the hexadecimal signature of an MBR disk.</summary>
    public string Id { get; } = string.Empty;

    public string Name { get; internal set; }

    public uint Number { get; }

    public ulong Size { get; }

    public ClusterDiskPartitionInfo[] Partitions { get; }

    /// <summary>
    /// A SCSI address derived from the disk number, whose low byte is the LUN. As in CLUS_SCSI_ADDRESS, the bytes are port, path, target
    /// and LUN, from the lowest up.
    /// </summary>
    public uint ScsiAddress => ScsiPort | ((Number & 0xFF00) << 8) | (Number << 24);

    internal bool IsGpt { get; }

    public override string ToString() => Name;

    /// <summary>Parses a CLUSPROP value list into disks. Each disk's entries begin with its signature or GUID.</summary>
    internal static IEnumerable<ClusterDiskInfo> Read(Cluster cluster, byte[] list)
    {
        var disk = new List<(uint Syntax, int Start, int Size)>();
        foreach (var value in PropertyList.Values(list))
        {
            if (value.Syntax is Signature or Guid && disk.Count > 0)
            {
                yield return new ClusterDiskInfo(cluster, list, disk);
                disk.Clear();
            }

            disk.Add(value);
        }

        if (disk.Count > 0) yield return new ClusterDiskInfo(cluster, list, disk);
    }
}

public sealed class ClusterDiskPartitionInfo
{
    private const uint PartitionInfo = 0x000D0001;

    // Field offsets in CLUS_PARTITION_INFO_EX, which has flags, device name, label, three DWORDs, file system, sizes, device and partition
    // number.
    private const int NameAt = 4;
    private const int NameSize = 2 * 260;
    private const int FileSystemAt = NameAt + (2 * NameSize) + 12;
    private const int SizeAt = FileSystemAt + (2 * 32);

    private ClusterDiskPartitionInfo(byte[] list, int start)
    {
        var device = Control.Text(list, start + NameAt, NameSize);
        Name = device.EndsWith("}", StringComparison.Ordinal) ? device + '\\' : device;
        FileSystem = Control.Text(list, start + FileSystemAt, 2 * 32);
        Size = BitConverter.ToUInt64(list, start + SizeAt);
        FreeSpace = BitConverter.ToUInt64(list, start + SizeAt + 8);
        PartitionNumber = BitConverter.ToUInt32(list, start + SizeAt + 20);
    }

    public string DriveLetter => HasDriveLetter ? Name : string.Empty;

    public uint DriveLetterMask => HasDriveLetter ? 1u << (Name[0] - 'A') : 0;

    public string FileSystem { get; }

    public ulong FreeSpace { get; }

    public bool HasDriveLetter => Name.Length == 2 && Name[1] == ':';

    /// <summary>Always false, because simulated volumes have no content to compress.</summary>
    public bool IsCompressed => false;

    public ClusterDiskDirtyState IsDirty => ClusterDiskDirtyState.Unknown;

    public bool IsFormatted => FileSystem.Length > 0;

    public bool IsNtfs => FileSystem == "NTFS";

    public bool IsPartitionNumberValid => PartitionNumber != 0;

    public bool IsPartitionSizeValid => Size != 0;

    /// <summary>Always empty, because simulated volumes are never mounted in folders.</summary>
    public Collection<string> MountPoints { get; } = new Collection<string>();

    public string Name { get; }

    public uint PartitionNumber { get; }

    public float PercentFree => Size == 0 ? 0 : 100f * FreeSpace / Size;

    public ulong Size { get; }

    public ulong UsedSpace => Size - FreeSpace;

    public override string ToString() => Name;

    internal static IEnumerable<ClusterDiskPartitionInfo> Read(byte[] list) => Read(list, PropertyList.Values(list));

    internal static IEnumerable<ClusterDiskPartitionInfo> Read(byte[] list, IEnumerable<(uint Syntax, int Start, int Size)> values) =>
        values.Where(value => value.Syntax == PartitionInfo).Select(value => new ClusterDiskPartitionInfo(list, value.Start));
}
