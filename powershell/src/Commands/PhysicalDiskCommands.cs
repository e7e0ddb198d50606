using System;
using System.Collections.Specialized;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Base class of the *-ClusterPhysicalDiskResource cmdlets, which exist for BitLocker. Simulated disks are not encrypted, so keys are
/// ignored.
/// </summary>
public abstract class PhysicalDiskCommand : ResourceCommand
{
    private protected sealed override bool Act(Connection connection, ResourceHandle handle, ClusterResource resource) =>
        resource.ResourceType.Equals(AddClusterDiskCommand.ResourceType)
            ? Act(connection, handle, resource.Name)
            : throw Errors.Argument($"The cluster resource '{resource.Name}' is not a {AddClusterDiskCommand.ResourceType}.");

    private protected abstract bool Act(Connection connection, ResourceHandle disk, string name);
}

public abstract class UnlockDiskCommand : PhysicalDiskCommand
{
    [Parameter]
    public StringCollection? RecoveryPassword { get; set; }

    [Parameter]
    public StringCollection? RecoveryKeyPath { get; set; }
}

[Cmdlet(VerbsLifecycle.Start, "ClusterPhysicalDiskResource")]
[OutputType(typeof(ClusterResource), typeof(ClusterSharedVolume))]
public sealed class StartClusterPhysicalDiskResourceCommand : UnlockDiskCommand
{
    [Parameter]
    public string? Reason { get; set; }

    [Parameter]
    public int Wait { get; set; } = NoLimit;

    private protected override string Doing => "starting";

    private protected override bool Act(Connection connection, ResourceHandle disk, string name)
    {
        if (Win32.CheckStarted(ClusApi.OnlineClusterResourceEx2(disk, 0, IntPtr.Zero, 0, Reason))) WaitFor(connection, disk, Goal.Online, Wait);
        return true;
    }
}

[Cmdlet(VerbsLifecycle.Suspend, "ClusterPhysicalDiskResource", SupportsShouldProcess = true)]
[OutputType(typeof(ClusterResource), typeof(ClusterSharedVolume))]
public sealed class SuspendClusterPhysicalDiskResourceCommand : PhysicalDiskCommand
{
    [Parameter]
    public SwitchParameter CleanupClusterProtector { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    private protected override string Doing => "suspending";

    private protected override bool Act(Connection connection, ResourceHandle disk, string name)
    {
        if (!Confirmed(name, $"Are you sure you want to turn on maintenance for '{name}'?", Force)) return false;
        MaintenanceCommand.SetMaintenance(disk, null, on: true);
        return true;
    }
}

[Cmdlet(VerbsLifecycle.Resume, "ClusterPhysicalDiskResource")]
[OutputType(typeof(ClusterResource), typeof(ClusterSharedVolume))]
public sealed class ResumeClusterPhysicalDiskResourceCommand : UnlockDiskCommand
{
    private protected override string Doing => "resuming";

    private protected override bool Act(Connection connection, ResourceHandle disk, string name)
    {
        MaintenanceCommand.SetMaintenance(disk, null, on: false);
        return true;
    }
}
