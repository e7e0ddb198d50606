using System;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet(VerbsCommon.Get, "Cluster", DefaultParameterSetName = "Name")]
[OutputType(typeof(Cluster))]
public sealed class GetClusterCommand : ClusterCommand
{
    /// <summary>Lists the clusters in this domain. Clusters that have no domain are always included.</summary>
    [Parameter]
    public string? Domain { get; set; }

    [Parameter(Position = 0, ParameterSetName = "Name")]
    public string? Name { get; set; }

    [Parameter(ValueFromPipeline = true, ParameterSetName = "ClusterSet")]
    public PSObject? ClusterSet { get; set; }

    private protected override void Process()
    {
        if (ClusterSet != null) throw Errors.NotSupported("Get-Cluster -ClusterSet");
        if (Domain != null) SecondHop.CheckDirectory(CommandName);
        var pattern = Kinds.Pattern(Name ?? string.Empty);
        if (Domain != null)
        {
            ListDomain(pattern);
            return;
        }

        if (pattern is null && (Name != null || !IsGiven(nameof(Domain))))
        {
            WriteObject(Connect(Name).Cluster);
            return;
        }

        // List stopped clusters too, as Active Directory does.
        var names = TestInterface.Request(null, "cluster list").Elements().Select(item => item.Member("name")!);
        foreach (var name in names.Where(name => pattern?.IsMatch(name) != false)) WriteObject(new Cluster(name));
    }

    // Writes the clusters of -Domain by their computer account names, which are cut to 15 characters.
    private void ListDomain(WildcardPattern? pattern)
    {
        const int longest = 15;
        var all = TestInterface.Request(null, "cluster list").Elements().Select(item => (Name: item.Member("name")!, Domain: item.Member("domain"))).ToList();
        all.AddRange(TestInterface.Send(string.Empty, "computer account", ("all", true)).Element("accounts")!.Elements()
            .Where(left => left.Member("state") == "Enabled" ? left.Member("cluster") is null : left.Member("retired") == "true")
            .Select(left => (Name: left.Member("name")!, Domain)).Where(left => !all.Exists(each => Same(each.Name, left.Name))).ToList());
        var asked = Computer.IsMeantBy(Name) ? null : Name!.Split('.')[0];
        foreach (var (name, domain) in all)
        {
            if (domain != null && !Same(domain, Domain) && !Same(domain.Split('.')[0], Domain)) continue;
            var account = domain is null || name.Length <= longest ? name : name.Substring(0, longest);
            if (pattern?.IsMatch(account) ?? (asked is null || Same(account, asked))) WriteObject(new Cluster(account));
        }

        static bool Same(string one, string? other) => string.Equals(one, other, StringComparison.OrdinalIgnoreCase);
    }
}

[Cmdlet(VerbsCommon.Remove, "Cluster", SupportsShouldProcess = true)]
public sealed class RemoveClusterCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public override string? Cluster { get; set; }

    [Parameter]
    public SwitchParameter CleanupAD { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var name = connection.Cluster.Name;
        SecondHop.CheckComputers(CommandName, connection.List(Listed.Nodes).Select(node => node.Name));
        if (CleanupAD) SecondHop.CheckDirectory(CommandName);
        SecondHop.AdviseOfNote(CommandName);
        if (!Confirmed(name, $"Are you sure you want to completely remove the cluster {name}?", Force)) return;
        using var progress = new SetupBar(this, $"Removing the cluster {name}");
        Attempt($"removing the cluster '{name}'", () =>
        {
            try
            {
                Win32.Check(ClusApi.DestroyCluster(connection.Handle, progress.Callback, IntPtr.Zero, CleanupAD ? 1 : 0));
            }
            catch (Win32Failure failure) when (failure.Code == Win32.BadNetworkPath && !IsClusterName(name))
            {
                WarnOfMissedCleanup(failure);
            }
        });
    }
}

[Cmdlet(VerbsLifecycle.Start, "Cluster")]
[OutputType(typeof(Cluster))]
public sealed class StartClusterCommand : ClusterCommand
{
    [Parameter(Position = 0)]
    [Alias("Cluster")]
    public string? Name { get; set; }

    [Parameter]
    [Alias("ips")]
    public SwitchParameter IgnorePersistentState { get; set; }

    [Parameter]
    public int Wait { get; set; } = NoLimit;

    private protected override bool WorksFromAnywhere => true;

    private protected override void Process()
    {
        var running = TryConnect(Name);
        if (Name != null && IsClusterName(Name.Split('.')[0]))
        {
            if (running is null) throw new Win32Failure(Win32.ServerUnavailable, $"The cluster {Name} is stopped, so its name is offline. Specify the name of a node.");
            Connection.Open(Name).Dispose(); // Unlike this cmdlet's own connection, an ordinary one fails if the name is offline.
        }

        if (SecondHop.IsBlocked)
        {
            var nodes = TestInterface.Request(running?.Cluster.Name ?? Name, "cluster show").Element("nodes")!.Elements();
            SecondHop.CheckComputers(CommandName, nodes.Select(node => node.Member("name")!));
            SecondHop.AdviseOfNote(CommandName);
        }

        var busy = Unsettled(running);
        try
        {
            TestInterface.RequestAsAccount(running?.Cluster.Name ?? Name, "quorum restore");
        }
        catch (ClusterCmdletException failure) when (failure.Code is Win32.NodeAlreadyUp or Win32.NodeUnreachable && TryConnect(Name) != null)
        {
            // Not an error: the cluster is running, and every node that can start is already up.
        }

        var connection = Connect(Name);
        if (IgnorePersistentState && running is null) StopRoles(connection);
        WaitForGroups(connection, Kinds.Group.All(connection).Where(group => !busy.Contains(group.Key)), Wait);
        foreach (var node in Kinds.Node.All(connection).Where(node => node.State == ClusterNodeState.Down))
        {
            WriteWarning($"The node '{node.Name}' cannot be reached, and stays down.");
        }

        WriteObject(connection.Cluster);
    }
}

[Cmdlet(VerbsLifecycle.Stop, "Cluster", SupportsShouldProcess = true, DefaultParameterSetName = "Cluster name")]
public sealed class StopClusterCommand : ClusterObjectCommand
{
    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public int Wait { get; set; } = NoLimit;

    [Parameter(Position = 0, ParameterSetName = "Cluster name")]
    [Alias("Name")]
    public override string? Cluster { get; set; }

    [Parameter(ValueFromPipeline = true, ParameterSetName = "InputObject")]
    public override object? InputObject { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var name = connection.Cluster.Name;
        if (!Confirmed(name, $"Are you sure you want to shut down the cluster {name}?", Force)) return;
        Attempt($"shutting down the cluster '{name}'", () => Win32.Check(connection.Handle.Tell(Control.Shutdown)));
    }
}

[Cmdlet(VerbsData.Update, "ClusterFunctionalLevel")]
[OutputType(typeof(Cluster))]
public sealed class UpdateClusterFunctionalLevelCommand : ClusterObjectCommand
{
    [Parameter]
    public SwitchParameter Force { get; set; }

    /// <summary>
    /// Only checks whether the functional level can be raised. The cmdlet declares this switch itself, and does not use ShouldProcess.
    /// </summary>
    [Parameter]
    public SwitchParameter WhatIf { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        Win32.Check(ClusApi.ClusterUpgradeFunctionalLevel(connection.Handle, WhatIf ? 0 : 1, IntPtr.Zero, IntPtr.Zero));
        connection.Cluster.Update();
        WriteObject(connection.Cluster);
    }
}

[Cmdlet(VerbsCommon.Set, "ClusterLog")]
[OutputType(typeof(Cluster))]
public sealed class SetClusterLogCommand : ClusterObjectCommand
{
    [Parameter]
    public int Size { get; set; } = -1;

    [Parameter]
    public int Level { get; set; } = -1;

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        if (Size >= 0) connection.Cluster.ClusterLogSize = (uint)Size;
        if (Level >= 0) connection.Cluster.ClusterLogLevel = (uint)Level;
        WriteObject(connection.Cluster);
    }
}
