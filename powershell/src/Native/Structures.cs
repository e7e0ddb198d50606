using System;
using System.Runtime.InteropServices;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Mirrors the native CREATE_CLUSTER_NAME_ACCOUNT structure, in the layout of CLUSAPI_VERSION_RS3.</summary>
[StructLayout(LayoutKind.Sequential)]
internal struct NameAccountConfig
{
    internal const uint Rs3 = 0x00000A00;

    public uint Version;
    public IntPtr ClusterName;
    public uint Flags;
    public IntPtr UserName;
    public IntPtr Password;
    public IntPtr Domain;
    public int ManagementPointType;
    public int ManagementPointResourceType;
    public byte UpgradeAccounts;
}

/// <summary>Mirrors the native CLUSTER_AVAILABILITY_SET_CONFIG structure.</summary>
[StructLayout(LayoutKind.Sequential)]
internal struct AvailabilitySetConfig
{
    public uint Version;
    public uint UpdateDomains;
    public uint FaultDomains;
    public int ReserveSpareNode;
}

/// <summary>Mirrors the native CLUSTER_CREATE_GROUP_INFO structure.</summary>
[StructLayout(LayoutKind.Sequential)]
internal struct CreateGroupInfo
{
    public uint Version;
    public int GroupType;
}

/// <summary>Mirrors the native CLUSTER_ENUM_ITEM. Its strings follow the structure in the same buffer.</summary>
[StructLayout(LayoutKind.Sequential)]
internal struct EnumItem
{
    public uint Version;
    public uint Type;
    public uint IdSize;
    public IntPtr Id;
    public uint NameSize;
    public IntPtr Name;
}

/// <summary>Mirrors the native CLUSTER_GROUP_ENUM_ITEM. Its strings and property lists follow the structure in the same buffer.</summary>
[StructLayout(LayoutKind.Sequential)]
internal struct GroupEnumItem
{
    public uint Version;
    public uint IdSize;
    public IntPtr Id;
    public uint NameSize;
    public IntPtr Name;
    public int State;
    public uint OwnerNodeSize;
    public IntPtr OwnerNode;
    public uint Flags;
    public uint PropertiesSize;
    public IntPtr Properties;
    public uint FixedPropertiesSize;
    public IntPtr FixedProperties;
}

/// <summary>
/// Mirrors the native CLUSTER_RESOURCE_ENUM_ITEM. Its strings and property lists follow the structure in the same buffer.
/// </summary>
[StructLayout(LayoutKind.Sequential)]
internal struct ResourceEnumItem
{
    public uint Version;
    public uint IdSize;
    public IntPtr Id;
    public uint NameSize;
    public IntPtr Name;
    public uint OwnerGroupNameSize;
    public IntPtr OwnerGroupName;
    public uint OwnerGroupIdSize;
    public IntPtr OwnerGroupId;
    public uint PropertiesSize;
    public IntPtr Properties;
    public uint FixedPropertiesSize;
    public IntPtr FixedProperties;
}
