using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The roles and resources that a cluster with Storage Spaces Direct has.</summary>
internal static class StorageSpacesDirect
{
    private const string PoolType = "Storage Pool";
    private const string HealthType = "Health Service";
    private const string ManagementType = "SDDC Management";
    private const string History = "Cluster Virtual Disk (ClusterPerformanceHistory)";

    internal static string PoolName(Connection connection) => $"S2D on {connection.Cluster.Name}";

    internal static IEnumerable<ClusterResource> Pools(Connection connection) =>
        Kinds.Resource.All(connection).Where(resource => resource.ResourceType.Equals(PoolType));

    internal static void SetEnabled(Connection connection, bool enabled) =>
        Win32.Check(connection.Handle.Tell(Control.SetStorageSpacesDirect, BitConverter.GetBytes(enabled ? 1 : 0)));

    /// <summary>
    /// Makes what is missing, so it can be repeated. A null <paramref name="pool"/> makes no pool, and so no disk for the history.
    /// Returns the roles, which are on their way online.
    /// </summary>
    internal static List<ClusterGroup> Enable(Connection connection, string? pool, bool history)
    {
        Parts.EnsureType(connection, ManagementType, "sddcres.dll");
        var management = Kinds.Group.All(connection).FirstOrDefault(group => group.GroupType == GroupType.CoreSddc)
            ?? AddClusterGroupCommand.Create(connection, "SDDC Group", GroupType.CoreSddc);
        var present = management.Resources(connection).Select(resource => resource.ResourceType.Name).ToList();
        if (!present.Contains(HealthType)) Parts.Create(connection, management, HealthType, "Health");
        if (!present.Contains(ManagementType)) Parts.Create(connection, management, ManagementType, ManagementType);
        if (pool != null && history && Kinds.Resource.Find(connection, History) is null)
        {
            Parts.Create(connection, management, AddClusterDiskCommand.ResourceType, History, ("DiskIdType", "1"), ("DiskIdGuid", $"{Guid.NewGuid():B}"));
        }

        var groups = Pools(connection).Select(resource => resource.OwnerGroup).ToList();
        if (pool != null && groups.Count == 0)
        {
            groups.Add(Parts.CreateRole(
                connection, Guid.NewGuid().ToString(), GroupType.ClusterStoragePool, group => Parts.Create(connection, group, PoolType, "Cluster Pool 1", ("Name", pool))));
        }

        groups.Add(management);
        SetEnabled(connection, enabled: true);
        foreach (var group in groups)
        {
            using var handle = Win32.Check(ClusApi.OpenClusterGroup(connection.Handle, group.Key));
            Win32.CheckStarted(ClusApi.OnlineClusterGroupEx2(handle, NodeHandle.None, 0, IntPtr.Zero, 0, null));
        }

        return groups;
    }
}
