using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

internal sealed class ClusterSubject : ControlledSubject<ClusterHandle>
{
    private const uint DiskOnly = 0x00400000;

    private (string Resource, string Path, uint Kind)? quorum;

    internal ClusterSubject(Scope scope) : base(scope, Schema.Class("MSCluster_Cluster"), scope.Connection.Cluster.Label)
    {
    }

    // The connection closes it.
    internal override ClusterHandle Handle => Open();

    private (string Resource, string Path, uint Kind) Quorum => quorum ??= ReadQuorum();

    internal IEnumerable<Subject> Witness() => Quorum.Resource.Length == 0 ? [] : [new ResourceSubject(Scope, Quorum.Resource)];

    protected override ClusterHandle Open() => Scope.Handle;

    protected override object? Own(string member) => member switch
    {
        "Fqdn" => Handle.AskText(Control.GetFullName),
        "QuorumPath" => Quorum.Path,
        "QuorumLogFileSize" => Quorum.Kind,
        "QuorumType" => QuorumType().Text,
        "QuorumTypeValue" => QuorumType().Value,
        "Security_Descriptor" => Common("Security Descriptor"),
        _ => base.Own(member),
    };

    private (string Text, uint Value) QuorumType()
    {
        if (Quorum.Kind == DiskOnly) return ("No Majority: Disk Only", 4);
        return Scope.Each(Witness(), witness => new[] { witness.Common("Type") }).FirstOrDefault() switch
        {
            null => ("Node Majority", 1),
            "File Share Witness" => ("Node and File Share Majority", 2),
            "Cloud Witness" => ("Node and Cloud Majority", 2),
            _ => ("Node and Disk Majority", 3),
        };
    }

    private (string Resource, string Path, uint Kind) ReadQuorum()
    {
        var (path, kind) = (string.Empty, 0u);
        var resource = Items.Text((char[] name, ref uint length) =>
        {
            var text = new char[name.Length];
            var textLength = (uint)text.Length;
            var status = ClusApi.GetClusterQuorumResource(Handle, name, ref length, text, ref textLength, out kind);
            if (status == Win32.Success) path = new string(text, 0, (int)textLength);
            else if (textLength > length) length = textLength;
            return status;
        });
        return (resource, path, kind);
    }
}

internal sealed class NodeSubject : ControlledSubject<NodeHandle>
{
    internal NodeSubject(Scope scope, string name) : base(scope, Schema.Class("MSCluster_Node"), name)
    {
    }

    protected override NodeHandle Open() => Win32.Check(ClusApi.OpenClusterNode(Scope.Handle, Name));

    protected override object? Own(string member) => member == "State" ? ClusApi.GetClusterNodeState(Handle) : base.Own(member);
}

internal sealed class NetworkSubject : ControlledSubject<NetworkHandle>
{
    internal NetworkSubject(Scope scope, string name, string? id = null) : base(scope, Schema.Class("MSCluster_Network"), name, id)
    {
    }

    protected override NetworkHandle Open() => Win32.Check(ClusApi.OpenClusterNetwork(Scope.Handle, Id ?? Name));

    protected override object? Own(string member) => member == "State" ? ClusApi.GetClusterNetworkState(Handle) : base.Own(member);
}

internal sealed class InterfaceSubject : ControlledSubject<NetworkInterfaceHandle>
{
    internal InterfaceSubject(Scope scope, string name, string id) : base(scope, Schema.Class("MSCluster_NetworkInterface"), name, id)
    {
    }

    internal string Node => Handle.AskText(Control.GetNode);

    internal string Network => Handle.AskText(Control.GetNetwork);

    protected override NetworkInterfaceHandle Open() => Win32.Check(ClusApi.OpenClusterNetInterface(Scope.Handle, Id!));

    protected override object? Own(string member) => member switch
    {
        "DeviceID" => Name,
        "SystemName" => Node,
        "State" => ClusApi.GetClusterNetInterfaceState(Handle),
        _ => base.Own(member),
    };
}

/// <summary>The entry of root\MSCluster among the namespaces of root.</summary>
internal sealed class NamespaceSubject : Subject
{
    internal NamespaceSubject(Scope scope, CimClass type) : base(scope, type, "MSCluster")
    {
    }

    // The cluster may be down.
    protected override Source Source => new Source(null, Scope.ComputerName, Scope.ComputerName ?? Computer.Name);
}
