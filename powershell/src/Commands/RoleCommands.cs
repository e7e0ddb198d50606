using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;
using System.Net;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Cmdlets that make a whole role: a group with addresses, a name that needs one of them, disks, and a resource that needs all
/// of these; then it comes online. What fails on the way leaves nothing behind.
/// </summary>
public abstract class AddRoleCommand : ClusterObjectCommand
{
    [Parameter]
    public virtual StringCollection? Storage { get; set; }

    [Parameter]
    public StringCollection? StaticAddress { get; set; }

    /// <summary>Taken and without effect without -StaticAddress: the one address by DHCP is on the first network for clients.</summary>
    [Parameter]
    public StringCollection? IgnoreNetwork { get; set; }

    [Parameter(Position = 0)]
    public string? Name { get; set; }

    [Parameter]
    public int Wait { get; set; } = NoLimit;

    private protected abstract GroupType Type { get; }

    /// <summary>What is added to the cluster's name when the role has none.</summary>
    private protected abstract string Suffix { get; }

    /// <summary>Type, name and parameters of the resource that does the work; null: there is none.</summary>
    private protected abstract (string Type, string Name, (string Name, string Value)[] Parameters)? Worker { get; }

    /// <summary>The name that clients use.</summary>
    private protected virtual string NetworkName(string role) => role;

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var name = Name ?? connection.Cluster.Name + Suffix;
        Attempt($"creating the clustered role '{name}'", () =>
        {
            var group = AddClusterGroupCommand.Create(connection, name, Type);
            using var handle = Win32.Check(ClusApi.OpenClusterGroup(connection.Handle, group.Key));
            try
            {
                Fill(connection, group);
            }
            catch (Exception failure) when (failure is Win32Failure || failure is ClusterCmdletException)
            {
                _ = ClusApi.DestroyClusterGroupEx(handle, null);
                throw;
            }

            if (Win32.CheckStarted(ClusApi.OnlineClusterGroupEx2(handle, NodeHandle.None, 0, IntPtr.Zero, 0, null)))
            {
                WaitFor(handle, Goal.Online, Wait);
            }

            WriteObject(One(connection, Kinds.Group, group.Key));
        });
    }

    private void Fill(Connection connection, ClusterGroup group)
    {
        var addresses = Addresses(connection, group).ToList();
        var needed = new List<string> { Create(connection, group, "Network Name", group.Name, ("Name", NetworkName(group.Name)), ("DnsName", NetworkName(group.Name))) };
        Depend(connection, needed[0], string.Join(" or ", addresses.Select(id => $"[{id}]")));
        foreach (var disk in Storage?.Cast<string>() ?? Enumerable.Empty<string>())
        {
            var resource = One(connection, Kinds.Resource, disk);
            using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, resource.Key));
            using var owner = Win32.Check(ClusApi.OpenClusterGroup(connection.Handle, group.Key));
            Win32.Check(ClusApi.ChangeClusterResourceGroup(handle, owner));
            needed.Add(resource.Key);
        }

        if (Worker is not { } worker) return;
        Depend(connection, Create(connection, group, worker.Type, worker.Name, worker.Parameters), string.Join(" and ", needed.Select(id => $"[{id}]")));
    }

    private IEnumerable<string> Addresses(Connection connection, ClusterGroup group)
    {
        var networks = Kinds.Network.All(connection).Where(item => item.Role == ClusterNetworkRole.ClusterAndClient).ToList();
        var first = networks.FirstOrDefault();
        if (StaticAddress is null)
        {
            yield return Create(connection, group, "IP Address", $"IP Address {first?.Address}", ("EnableDhcp", "1"), ("Network", first?.Name ?? string.Empty));
            yield break;
        }

        foreach (var address in StaticAddress.Cast<string>())
        {
            var network = networks.FirstOrDefault(item => Contains(item, address)) ?? first;
            var mask = network?.AddressMask ?? "255.255.255.0";
            yield return Create(connection, group, "IP Address", $"IP Address {address}", ("Address", address), ("SubnetMask", mask), ("Network", network?.Name ?? string.Empty));
        }
    }

    private static bool Contains(ClusterNetwork network, string address)
    {
        if (!IPAddress.TryParse(address, out var host) || !IPAddress.TryParse(network.Address, out var start) || !IPAddress.TryParse(network.AddressMask, out var mask)) return false;
        var bits = mask.GetAddressBytes();
        return host.AddressFamily == start.AddressFamily && host.GetAddressBytes().Zip(bits, (part, bit) => part & bit).SequenceEqual(start.GetAddressBytes().Select(part => (int)part));
    }

    /// <summary>Makes a resource with its parameters; returns its id.</summary>
    private static string Create(Connection connection, ClusterGroup group, string type, string name, params (string Name, string Value)[] parameters)
    {
        var taken = new HashSet<string>(connection.List(Listed.Resources).Select(item => item.Name), StringComparer.OrdinalIgnoreCase);
        var free = Enumerable.Range(1, int.MaxValue).Select(number => number == 1 ? name : $"{name} ({number})").First(wanted => !taken.Contains(wanted));
        var resource = AddClusterResourceCommand.Create(connection, group.Key, free, type);
        using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, resource.Key));
        var known = PrivateProperties.Read(handle);
        PrivateProperties.Write(handle, parameters
            .Select(item => (item.Name, known.TryGetValue(item.Name, out var property) ? property.Format : ClusterParameterType.String, (object?)item.Value))
            .ToList());
        return resource.Key;
    }

    private static void Depend(Connection connection, string id, string expression)
    {
        using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, id));
        Win32.Check(ClusApi.SetClusterResourceDependencyExpression(handle, expression));
    }
}

[Cmdlet(VerbsCommon.Add, "ClusterServerRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterServerRoleCommand : AddRoleCommand
{
    [Parameter]
    public string? DnsName { get; set; }

    [Parameter]
    public string? NetworkNameName { get; set; }

    private protected override GroupType Type => GroupType.Unknown;

    private protected override string Suffix => "SvrRole";

    private protected override (string, string, (string, string)[])? Worker => null;

    private protected override string NetworkName(string role) => DnsName ?? NetworkNameName ?? role;
}

[Cmdlet(VerbsCommon.Add, "ClusterFileServerRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterFileServerRoleCommand : AddRoleCommand
{
    [Parameter(Mandatory = true)]
    public override StringCollection? Storage { get; set; }

    private protected override GroupType Type => GroupType.FileServer;

    private protected override string Suffix => "FS";

    private protected override (string, string, (string, string)[])? Worker => ("File Server", "File Server", Array.Empty<(string, string)>());
}

[Cmdlet(VerbsCommon.Add, "ClusterGenericServiceRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterGenericServiceRoleCommand : AddRoleCommand
{
    [Parameter(Mandatory = true)]
    public string? ServiceName { get; set; }

    [Parameter]
    public StringCollection? CheckpointKey { get; set; }

    private protected override GroupType Type => GroupType.GenericService;

    private protected override string Suffix => "GenSvc";

    private protected override (string, string, (string, string)[])? Worker => ("Generic Service", ServiceName!, new[] { ("ServiceName", ServiceName!) });
}

[Cmdlet(VerbsCommon.Add, "ClusterGenericApplicationRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterGenericApplicationRoleCommand : AddRoleCommand
{
    [Parameter(Mandatory = true)]
    public string? CommandLine { get; set; }

    [Parameter]
    public string? Parameters { get; set; }

    [Parameter]
    public StringCollection? CheckpointKey { get; set; }

    private protected override GroupType Type => GroupType.GenericApplication;

    private protected override string Suffix => "GenApp";

    private protected override (string, string, (string, string)[])? Worker => (
        "Generic Application", $"{CommandLine} Application", new[] { ("CommandLine", $"{CommandLine} {Parameters}".TrimEnd()), ("CurrentDirectory", RootOfProgram) });

    /// <summary>A runner on Linux cannot enter C:\. Two slashes begin a share of Windows.</summary>
    private string RootOfProgram => Regex.IsMatch(CommandLine!, @"^[\s""']*/(?!/)") ? "/" : @"C:\";
}

[Cmdlet(VerbsCommon.Add, "ClusterGenericScriptRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterGenericScriptRoleCommand : AddRoleCommand
{
    [Parameter(Mandatory = true)]
    public string? ScriptFilePath { get; set; }

    private protected override GroupType Type => GroupType.GenericScript;

    private protected override string Suffix => "GenScript";

    private protected override (string, string, (string, string)[])? Worker =>
        ("Generic Script", $"{ScriptFilePath} Script", new[] { ("ScriptFilepath", ScriptFilePath!) });
}

/// <summary>
/// Makes a group with the two resources of a virtual machine. Nothing runs in it, which is enough for scripts that list, move
/// and drain.
/// </summary>
[Cmdlet(VerbsCommon.Add, "ClusterVirtualMachineRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterVirtualMachineRoleCommand : ClusterObjectCommand
{
    [Parameter]
    public string? Name { get; set; }

    [Parameter(Position = 0, ValueFromPipelineByPropertyName = true)]
    public string? VMName { get; set; }

    [Parameter]
    [Alias("VM")]
    public string? VirtualMachine { get; set; }

    [Parameter(ValueFromPipelineByPropertyName = true)]
    public Guid VMId { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var machine = VMName ?? VirtualMachine ?? Name ?? throw Errors.Argument("Name the virtual machine: -VMName.");
        Attempt($"creating the clustered role '{Name ?? machine}'", () =>
        {
            var group = AddClusterGroupCommand.Create(connection, Name ?? machine, GroupType.VirtualMachine);
            var configuration = AddClusterResourceCommand.Create(connection, group.Key, $"Virtual Machine Configuration {machine}", "Virtual Machine Configuration");
            var resource = AddClusterResourceCommand.Create(connection, group.Key, $"Virtual Machine {machine}", "Virtual Machine");
            using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, resource.Key));
            Win32.Check(ClusApi.SetClusterResourceDependencyExpression(handle, $"[{configuration.Key}]"));
            WriteObject(One(connection, Kinds.Group, group.Key));
        });
    }
}
