using System;
using System.Runtime.InteropServices;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Base class of the SafeHandles for cluster objects, to which control codes can be sent. A zero handle is invalid.</summary>
internal abstract class ObjectHandle : SafeHandle, IControlled
{
    protected ObjectHandle() : base(IntPtr.Zero, ownsHandle: true)
    {
    }

    public override bool IsInvalid => handle == IntPtr.Zero;

    public abstract ControlObject Object { get; }

    public abstract uint Send(uint code, byte[]? input, byte[]? output, out uint returned);

    protected static uint Size(byte[]? buffer) => (uint)(buffer?.Length ?? 0);
}

internal sealed class ClusterHandle : ObjectHandle
{
    public override ControlObject Object => ControlObject.Cluster;

    public override uint Send(uint code, byte[]? input, byte[]? output, out uint returned) =>
        ClusApi.ClusterControl(this, IntPtr.Zero, code, input, Size(input), output, Size(output), out returned);

    protected override bool ReleaseHandle() => ClusApi.CloseCluster(handle) != 0;
}

internal sealed class NodeHandle : ObjectHandle
{
    /// <summary>A null node handle, for API functions whose node argument is optional. It is never closed.</summary>
    internal static readonly NodeHandle None = new NodeHandle();

    public override ControlObject Object => ControlObject.Node;

    public override uint Send(uint code, byte[]? input, byte[]? output, out uint returned) =>
        ClusApi.ClusterNodeControl(this, IntPtr.Zero, code, input, Size(input), output, Size(output), out returned);

    protected override bool ReleaseHandle() => ClusApi.CloseClusterNode(handle) != 0;
}

internal sealed class GroupHandle : ObjectHandle
{
    public override ControlObject Object => ControlObject.Group;

    public override uint Send(uint code, byte[]? input, byte[]? output, out uint returned) =>
        ClusApi.ClusterGroupControl(this, IntPtr.Zero, code, input, Size(input), output, Size(output), out returned);

    protected override bool ReleaseHandle() => ClusApi.CloseClusterGroup(handle) != 0;
}

internal sealed class ResourceHandle : ObjectHandle
{
    public override ControlObject Object => ControlObject.Resource;

    public override uint Send(uint code, byte[]? input, byte[]? output, out uint returned) =>
        ClusApi.ClusterResourceControl(this, IntPtr.Zero, code, input, Size(input), output, Size(output), out returned);

    protected override bool ReleaseHandle() => ClusApi.CloseClusterResource(handle) != 0;
}

internal sealed class NetworkHandle : ObjectHandle
{
    public override ControlObject Object => ControlObject.Network;

    public override uint Send(uint code, byte[]? input, byte[]? output, out uint returned) =>
        ClusApi.ClusterNetworkControl(this, IntPtr.Zero, code, input, Size(input), output, Size(output), out returned);

    protected override bool ReleaseHandle() => ClusApi.CloseClusterNetwork(handle) != 0;
}

internal sealed class NetworkInterfaceHandle : ObjectHandle
{
    public override ControlObject Object => ControlObject.NetworkInterface;

    public override uint Send(uint code, byte[]? input, byte[]? output, out uint returned) =>
        ClusApi.ClusterNetInterfaceControl(this, IntPtr.Zero, code, input, Size(input), output, Size(output), out returned);

    protected override bool ReleaseHandle() => ClusApi.CloseClusterNetInterface(handle) != 0;
}

internal sealed class GroupSetHandle : ObjectHandle
{
    public override ControlObject Object => ControlObject.GroupSet;

    public override uint Send(uint code, byte[]? input, byte[]? output, out uint returned) =>
        ClusApi.ClusterGroupSetControl(this, IntPtr.Zero, code, input, Size(input), output, Size(output), out returned);

    protected override bool ReleaseHandle() => ClusApi.CloseClusterGroupSet(handle) != 0;
}

/// <summary>Sends control codes to an affinity rule, which the API identifies by name instead of by a handle.</summary>
internal sealed class AffinityRuleReference(ClusterHandle cluster, string name) : IControlled
{
    public ControlObject Object => ControlObject.AffinityRule;

    public uint Send(uint code, byte[]? input, byte[]? output, out uint returned) => ClusApi.ClusterAffinityRuleControl(
        cluster, name, IntPtr.Zero, code, input, (uint)(input?.Length ?? 0), output, (uint)(output?.Length ?? 0), out returned);

    public void Dispose()
    {
    }
}

/// <summary>
/// Sends control codes to a resource type, which the API identifies by name. The cluster handle must stay open during its use.
/// </summary>
internal sealed class ResourceTypeReference : IControlled
{
    private readonly ClusterHandle cluster;
    private readonly string name;

    internal ResourceTypeReference(ClusterHandle cluster, string name)
    {
        this.cluster = cluster;
        this.name = name;
    }

    public ControlObject Object => ControlObject.ResourceType;

    public uint Send(uint code, byte[]? input, byte[]? output, out uint returned) => ClusApi.ClusterResourceTypeControl(
        cluster, name, IntPtr.Zero, code, input, (uint)(input?.Length ?? 0), output, (uint)(output?.Length ?? 0), out returned);

    public void Dispose()
    {
    }
}
