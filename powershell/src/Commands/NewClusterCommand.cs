using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet(VerbsCommon.New, "Cluster")]
[OutputType(typeof(Cluster))]
public sealed class NewClusterCommand : ClusterCommand
{
    // The network that a cluster has without any address of its own, with an address by DHCP.
    internal const string DefaultNetwork = "192.0.2.0/24";

    private string? addressOnNoNetwork;

    [Parameter(Position = 0, Mandatory = true)]
    public string? Name { get; set; }

    [Parameter]
    public StringCollection? Node { get; set; }

    /// <summary>Addresses of the cluster, with a prefix (10.0.0.50/16) or without: /24, or /64 for IPv6.</summary>
    [Parameter]
    public StringCollection? StaticAddress { get; set; }

    [Parameter]
    public StringCollection? IgnoreNetwork { get; set; }

    [Parameter]
    public SwitchParameter NoStorage { get; set; }

    [Parameter]
    [Alias("aap")]
    public AdminAccessPoint AdministrativeAccessPoint { get; set; } = AdminAccessPoint.ActiveDirectoryAndDns;

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    [Alias("apnt")]
    public AdminAccessPointResType ManagementPointNetworkType { get; set; }

    [Parameter]
    public SwitchParameter S2D { get; set; }

    [Parameter(ParameterSetName = "Credentials")]
    public PSCredential? Credentials { get; set; }

    [Parameter(ParameterSetName = "Credentials")]
    public string? Domain { get; set; }

    private protected override void Process()
    {
        using var bar = new SetupBar(this, $"Creating the cluster {Name}");
        try
        {
            Library.Prepare();
            using var connection = new Connection(Create(bar.Callback));
            if (Objection(connection, bar) is { } objection)
            {
                // It releases every node, even if it returns an error for one.
                _ = ClusApi.DestroyCluster(connection.Handle, null, IntPtr.Zero, 1);
                throw objection;
            }

            var disks = Kinds.Resource.All(connection).Where(resource => resource.ResourceType.Equals(AddClusterDiskCommand.ResourceType)).ToList();
            if (NoStorage) RemoveDisks(connection, disks);
            else ChooseWitness(connection, disks);
            if (S2D) WaitForGroups(connection, StorageSpacesDirect.Enable(connection, pool: StorageSpacesDirect.PoolName(connection), history: true), NoLimit);
            var isReal = SiteVotes.Warnings(connection) != null;
            if (!isReal) SubnetSites.Create(connection);
            var issues = bar.Problems.Select(problem => new[] { problem.Phase.ToString(), problem.Subject, Win32.Describe(problem.Status) }).ToList();
            if (!isReal) issues.AddRange(TestClusterCommand.MissingWitness(connection).Select(text => new[] { "Quorum", CommonName(), text }));
            if (issues.Count > 0) Warn(issues);
            bar.Advice.ForEach(WriteWarning);
            WriteObject(connection.Cluster);
        }
        catch (Win32Failure failure)
        {
            Fail(Explain(failure, bar));
        }
    }

    /// <summary>CreateCluster makes do with a node that is unreachable, and with an address that fails. The cmdlet does not.</summary>
    private static ClusterCmdletException? Objection(Connection connection, SetupBar bar)
    {
        if (bar.RefusedNode is var (node, status)) return NodeRefused(node, status, bar.Refusal);
        var taken = bar.Problems.Find(problem => problem is { Phase: SetupPhase.CreateIPAddressResources, Status: Win32.AddressInUse }).Subject;
        if (taken is null) return null;
        using var resource = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, taken));
        var address = PrivateProperties.Read(resource)["Address"].Value;
        return new ClusterCmdletException(null, ErrorCategory.NotSpecified, $"The IP Address '{address}' is already used.", Win32.AddressInUse);
    }

    private static ClusterCmdletException NodeRefused(string node, uint code, string? explanation) =>
        Errors.NodeNotAdded(node, code == Win32.BadNetworkPath && Computer.IsOff(node) ? Win32.ServerUnavailable : code, explanation);

    /// <summary>A distinguished name also says where the account is to be. There is no directory.</summary>
    private string CommonName() => Name!.StartsWith("CN=", StringComparison.OrdinalIgnoreCase) ? Name.Substring(3).Split(',')[0].Trim() : Name;

    private string[] NodeNames() => Node?.Cast<string>().ToArray() ?? new[] { Computer.Node };

    private ClusterHandle Create(SetupProgress progress)
    {
        using var memory = new NativeMemory();
        var nodes = NodeNames();
        var addresses = Addresses().ToArray();
        var config = new CreateClusterConfig
        {
            Version = CreateClusterConfig.Rs3,
            ClusterName = memory.Text(CommonName()),
            NodeCount = (uint)nodes.Length,
            NodeNames = memory.Array(nodes.Select(memory.Text).ToArray()),
            AddressCount = (uint)addresses.Length,
            Addresses = memory.Array(addresses.Select(address => new IpEntry { Address = memory.Text(address.Text), PrefixLength = address.Prefix }).ToArray()),
            ManagementPointType = (int)AdministrativeAccessPoint,
            ManagementPointResourceType = (int)ManagementPointNetworkType,
        };
        return TestInterface.Directly(() => Win32.Check(ClusApi.CreateCluster(ref config, progress, IntPtr.Zero)));
    }

    private IEnumerable<(string Text, uint Prefix)> Addresses()
    {
        if (AdministrativeAccessPoint == AdminAccessPoint.None) return Enumerable.Empty<(string, uint)>();
        var ignored = IgnoreNetwork?.Cast<string>().ToList() ?? new List<string>();
        if (DescribedNetworks() is { Count: > 0 } networks) return AddressesOn(networks, ignored);
        var wanted = StaticAddress?.Cast<string>() ?? new[] { DefaultNetwork }.Where(network => !ignored.Contains(network));
        return wanted.Select(Parse);
    }

    private List<(string Subnet, bool IsForClients, bool HasDhcp)>? DescribedNetworks()
    {
        try
        {
            return new ComputerValidation(NodeNames()).Networks;
        }
        catch (ClusterCmdletException)
        {
            return null; // CreateCluster reports it, with the error id that scripts know
        }
    }

    /// <summary>Each client network that is not ignored gets a static address, or else a lease.</summary>
    private List<(string Text, uint Prefix)> AddressesOn(List<(string Subnet, bool IsForClients, bool HasDhcp)> networks, List<string> ignored)
    {
        var addresses = StaticAddress?.Cast<string>().Select(Parse).ToList() ?? new List<(string Text, uint Prefix)>();
        if (ManagementPointNetworkType == AdminAccessPointResType.Distributed) return addresses;
        addressOnNoNetwork = StaticAddress?.Cast<string>().FirstOrDefault(text => !networks.Exists(each => IsIn(Parse(text).Text, each.Subnet)));
        var ofClients = networks.Where(each => each.IsForClients).ToList();
        if (addresses.Exists(address => !ofClients.Exists(each => IsIn(address.Text, each.Subnet)))) return addresses; // CreateCluster refuses it
        foreach (var (subnet, _, hasDhcp) in ofClients)
        {
            if (addresses.Concat(ignored.Select(Parse)).Any(address => IsIn(address.Text, subnet))) continue;
            if (!hasDhcp && !subnet.Contains(':')) throw Errors.NetworkNotConfigured(subnet);
            addresses.Add(Parse(subnet));
        }

        return addresses.Count > 0 ? addresses : throw Errors.Argument("No network with a gateway is left for the address of the cluster.");
    }

    private static bool IsIn(string address, string subnet)
    {
        var (start, prefix) = Parse(subnet);
        byte[] own = IPAddress.Parse(address).GetAddressBytes(), first = IPAddress.Parse(start).GetAddressBytes();
        return own.Length == first.Length && Enumerable.Range(0, (int)prefix).All(bit => ((own[bit / 8] ^ first[bit / 8]) & (0x80 >> (bit % 8))) == 0);
    }

    private static (string Text, uint Prefix) Parse(string address)
    {
        var parts = address.Split('/');
        if (!IPAddress.TryParse(parts[0], out var parsed)) throw Errors.Argument($"'{address}' is not an IP address.");
        var prefix = parsed.AddressFamily == AddressFamily.InterNetworkV6 ? 64u : 24u;
        if (parts.Length > 2 || (parts.Length == 2 && !uint.TryParse(parts[1], out prefix))) throw Errors.Argument($"'{address}' is not an IP address.");
        return (parts[0], prefix);
    }

    /// <summary>The library makes a resource of every disk that the nodes see.</summary>
    private void RemoveDisks(Connection connection, List<ClusterResource> disks)
    {
        foreach (var disk in disks)
        {
            using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, disk.Key));
            DeleteResource(connection, handle);
        }
    }

    /// <summary>An even number of nodes needs one more vote. The cluster stands without it, so a failure is a warning.</summary>
    private void ChooseWitness(Connection connection, List<ClusterResource> disks)
    {
        if (disks.Count == 0) return;
        WaitForGroups(connection, new[] { disks[0].OwnerGroup }, NoLimit);
        if (connection.List(Listed.Nodes).Count % 2 != 0 || SiteVotes.Warnings(connection) != null) return;
        foreach (var disk in disks)
        {
            using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, disk.Key));
            if (ClusApi.SetClusterQuorumResource(handle, null, SetClusterQuorumCommand.WithWitness) != Win32.Success) continue;
            WaitFor(connection, handle, Goal.Online, NoLimit);
            return;
        }

        WriteWarning("No disk could become the witness. Choose one with Set-ClusterQuorum.");
    }

    private void Warn(List<string[]> issues)
    {
        var time = DateTime.Now;
        var file = Path.Combine(Path.GetTempPath(), $"Create Cluster Wizard {CommonName()} on {time:yyyy.MM.dd} At {time:HH.mm.ss}.htm");
        new Report($"Create Cluster {Name}")
            .Table(new[] { "Step", "Object", "Result" }, issues)
            .Save(file);
        WriteWarning(
            "There were issues while creating the clustered role that may prevent it from starting. " +
            "For more information view the report file below.");
        WriteWarning($"Report file location: {file}");
    }

    private ClusterCmdletException Explain(Win32Failure failure, SetupBar bar)
    {
        if (bar.RefusedNode is var (node, status))
        {
            var code = status == Win32.NodeUnreachable && failure.Code == Win32.ServerUnavailable ? failure.Code : status;
            return NodeRefused(node, code, failure.Explanation);
        }

        // Windows checks the nodes before the name.
        if (failure.Code == Win32.ClusterNameExists && Array.Find(NodeNames(), Computer.IsNode) is { } member)
        {
            return Errors.NodeNotAdded(member, Win32.NodeAlreadyMember, failure.Explanation);
        }

        var message = failure.Code is Win32.InvalidNetwork or Win32.NoNetworkForAddress
            ? "Static address was given for the Cluster Name but no appropriate ClusterAndClient network was found to host it."
            : Errors.OperationFailed;
        if (failure.Code == Win32.NoNetworkForAddress && addressOnNoNetwork != null)
        {
            message = $"Static address '{addressOnNoNetwork}' was not found on any cluster network.";
        }

        var error = failure.Code == Win32.InvalidHandle
            ? new ClusterCmdletException("InvalidHandle", ErrorCategory.InvalidArgument, Errors.OperationFailed, failure.Code, failure.Explanation)
            : new ClusterCmdletException(null, ErrorCategory.NotSpecified, message, failure.Code, failure.Explanation);
        if (message == Errors.OperationFailed) error.Step = $"An error occurred while creating the cluster '{Name}'.";
        return error;
    }
}

/// <summary>Memory for structures that point to others; all of it goes together.</summary>
internal sealed class NativeMemory : IDisposable
{
    private readonly List<IntPtr> blocks = new List<IntPtr>();

    public void Dispose() => blocks.ForEach(Marshal.FreeHGlobal);

    internal IntPtr Text(string text) => Keep(Marshal.StringToHGlobalUni(text));

    internal IntPtr Array<T>(T[] items) where T : struct
    {
        var size = Marshal.SizeOf<T>();
        var array = Keep(Marshal.AllocHGlobal(Math.Max(1, size * items.Length)));
        for (var index = 0; index < items.Length; ++index) Marshal.StructureToPtr(items[index], array + (index * size), fDeleteOld: false);
        return array;
    }

    private IntPtr Keep(IntPtr block)
    {
        blocks.Add(block);
        return block;
    }
}
