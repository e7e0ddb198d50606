using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Cmdlets that make a whole role and bring it online. What fails on the way leaves nothing behind.</summary>
public abstract class RoleCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public string? Name { get; set; }

    [Parameter]
    public int Wait { get; set; } = NoLimit;

    private protected abstract GroupType Type { get; }

    /// <summary>What is added to the cluster's name when the role has none.</summary>
    private protected abstract string Suffix { get; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var name = Name ?? connection.Cluster.Name + Suffix;
        Attempt($"creating the clustered role '{name}'", () =>
        {
            Review(connection, name);
            var group = Parts.CreateRole(connection, name, Type, made => Fill(connection, made));
            using var handle = Win32.Check(ClusApi.OpenClusterGroup(connection.Handle, group.Key));
            if (Win32.CheckStarted(ClusApi.OnlineClusterGroupEx2(handle, NodeHandle.None, 0, IntPtr.Zero, 0, null)))
            {
                WaitFor(handle, Goal.Online, Wait);
            }

            WriteObject(One(connection, Kinds.Group, group.Key));
        });
    }

    /// <summary>Writes warnings before anything is created, so that -WarningAction Stop leaves nothing behind.</summary>
    private protected virtual void Review(Connection connection, string role)
    {
    }

    private protected abstract void Fill(Connection connection, ClusterGroup group);

    /// <summary>Returns the parameters of a name resource. Its Name is the NetBIOS name: the first 15 characters of the first label.</summary>
    private protected static (string Name, string Value)[] NameParameters(string name)
    {
        const int longest = 15;
        var label = name.Split('.')[0].ToUpperInvariant();
        if (label.Length > longest) label = label.Substring(0, char.IsLowSurrogate(label[longest]) ? longest - 1 : longest);
        return [("Name", label), ("DnsName", name)];
    }
}

/// <summary>Makes a role with addresses, a name that needs one of them, disks, and a resource that needs all of these.</summary>
public abstract class AddRoleCommand : RoleCommand
{
    [Parameter]
    public virtual StringCollection? Storage { get; set; }

    [Parameter]
    public StringCollection? StaticAddress { get; set; }

    [Parameter]
    public StringCollection? IgnoreNetwork { get; set; }

    /// <summary>Type, name and parameters of the resource that does the work; null: there is none.</summary>
    private protected abstract (string Type, string Name, (string Name, string Value)[] Parameters)? Worker { get; }

    /// <summary>The registry keys of that resource.</summary>
    private protected virtual StringCollection? Checkpoints => null;

    /// <summary>The name that clients use.</summary>
    private protected virtual string NetworkName(string role) => role;

    // No source says that Windows refuses the disk of another role, so strict mode does not either.
    private protected override void Review(Connection connection, string role)
    {
        foreach (var name in Storage?.Cast<string>().Where(name => !string.IsNullOrEmpty(name)) ?? [])
        {
            if (Kinds.Resource.Find(connection, name) is not { OwnerGroup.GroupType: not GroupType.AvailableStorage } disk) continue;
            WriteWarning(
                $"'{disk.Name}' is in the role '{disk.OwnerGroup.Name}', not in Available Storage. " +
                $"Moving it to '{role}' also moves all resources that dependencies link to it.");
        }
    }

    private protected override void Fill(Connection connection, ClusterGroup group)
    {
        var disks = Storage?.Cast<string>().Select(disk => One(connection, Kinds.Resource, disk)).ToList() ?? new List<ClusterResource>();
        var addresses = RoleAddresses.Create(connection, group, StaticAddress, IgnoreNetwork);
        var name = Parts.Create(connection, group, "Network Name", group.Name, NameParameters(NetworkName(group.Name)));
        Parts.Depend(connection, name, "or", addresses);
        var worker = Worker is { } wanted ? Parts.Create(connection, group, wanted.Type, wanted.Name, wanted.Parameters) : null;
        foreach (var key in Checkpoints?.Cast<string>() ?? Enumerable.Empty<string>())
        {
            using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, worker!));
            Win32.Check(handle.Tell(Control.AddRegistryCheckpoint, Control.Bytes(key)));
        }

        TakeDisks(connection, group, disks);
        if (worker != null) Parts.Depend(connection, worker, "and", disks.Select(disk => disk.Key).Prepend(name).ToArray());
    }

    // All or none: a role that fails is destroyed with what is in it.
    private void TakeDisks(Connection connection, ClusterGroup group, List<ClusterResource> disks)
    {
        var taken = 0;
        try
        {
            for (; taken < disks.Count; ++taken) ChangeGroup(connection, disks[taken].Key, group.Key);
        }
        catch (Win32Failure)
        {
            foreach (var disk in disks.Take(taken).Distinct()) ChangeGroup(connection, disk.Key, disk.OwnerGroup.Key);
            throw;
        }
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

    private protected override StringCollection? Checkpoints => CheckpointKey;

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

    private protected override StringCollection? Checkpoints => CheckpointKey;

    private protected override GroupType Type => GroupType.GenericApplication;

    private protected override string Suffix => "GenApp";

    private protected override (string, string, (string, string)[])? Worker => (
        "Generic Application", $"{CommandLine} Application", new[] { ("CommandLine", $"{CommandLine} {Parameters}".TrimEnd()), ("CurrentDirectory", FolderOfProgram ?? RootOfProgram) });

    /// <summary>Null unless the command line begins with a full Windows path without variables. Without quotes, that ends at the file's extension or at an option.</summary>
    private string? FolderOfProgram =>
        Regex.Match(CommandLine!, @"^\s*""?((?:[a-z]:|\\(?=\\))(?:(?!\.(?:exe|com|bat|cmd)\s|\s[-/]|\s[a-z]:)[^""])*)\\", RegexOptions.IgnoreCase) is { Success: true } path
            && !Regex.IsMatch(path.Groups[1].Value, "%.*%")
            ? Regex.Replace(path.Groups[1].Value, ":$", @":\")
            : null;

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

[Cmdlet(VerbsCommon.Add, "ClusteriSCSITargetServerRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusteriSCSITargetServerRoleCommand : AddRoleCommand
{
    private const string TargetType = "iSCSI Target Server";

    [Parameter(Mandatory = true)]
    public override StringCollection? Storage { get; set; }

    private protected override GroupType Type => GroupType.IScsiTarget;

    private protected override string Suffix => "iSCSI";

    private protected override (string, string, (string, string)[])? Worker => (TargetType, TargetType, Array.Empty<(string, string)>());

    // On Windows the type comes with the server's feature.
    private protected override void Fill(Connection connection, ClusterGroup group)
    {
        Parts.EnsureType(connection, TargetType, "wtclusres.dll");
        base.Fill(connection, group);
    }
}

/// <summary>Its name has the addresses of the nodes, and its shares lie on shared volumes: it takes neither addresses nor disks.</summary>
[Cmdlet(VerbsCommon.Add, "ClusterScaleOutFileServerRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterScaleOutFileServerRoleCommand : RoleCommand
{
    [Parameter]
    [Alias("Infra")]
    public SwitchParameter Infrastructure { get; set; }

    private protected override GroupType Type => Infrastructure ? GroupType.InfrastructureFileServer : GroupType.ScaleoutFileServer;

    private protected override string Suffix => "SOFS";

    private protected override void Fill(Connection connection, ClusterGroup group)
    {
        if (Infrastructure && Kinds.Group.All(connection).FirstOrDefault(each => each.GroupType == Type && each.Key != group.Key) is { } other)
        {
            StrictMode.Refuse("singleton", Win32.SingletonResource, CommandName, $"The cluster already has the infrastructure file server '{other.Name}'.", "Remove that role first." + StrictMode.CodeIsOurs);
        }

        var name = Parts.Create(connection, group, "Distributed Network Name", group.Name, NameParameters(group.Name));
        var server = Parts.Create(connection, group, "Scale Out File Server", $@"Scale-Out File Server (\\{group.Name})");
        Parts.Depend(connection, server, "and", name);
    }
}
