using System;
using System.Collections;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>A cmdlet about objects of a cluster, which -Cluster names or an object from the pipe brings along.</summary>
public abstract class ClusterObjectCommand : ClusterCommand
{
    [Parameter]
    public virtual string? Cluster { get; set; }

    [Parameter(ValueFromPipeline = true)]
    public virtual object? InputObject { get; set; }

    private protected sealed override void Process()
    {
        if (InputObject is null && MyInvocation.BoundParameters.ContainsKey(nameof(InputObject))) throw Errors.NoObject();
        foreach (var input in Inputs())
        {
            using (Freshness.Hold(false)) input?.Follow();
            Attempt($"running {CommandName}", () => Process(input));
        }
    }

    /// <summary>Opens the cluster. A cmdlet that works without a running one does that itself.</summary>
    private protected virtual void Process(ClusterObject? input) => Process(input is null ? Connect(Cluster) : Reconnect(input.Home), input);

    /// <summary>Does what the cmdlet is for. <paramref name="input"/> is what came through the pipe, or null.</summary>
    private protected abstract void Process(Connection connection, ClusterObject? input);

    /// <summary>The objects that are meant: what came through the pipe, or those of these names; wildcards may be used.</summary>
    private protected IEnumerable<T> Targets<T>(Connection connection, ClusterObject? input, Kind<T> kind, params string?[] names)
        where T : ClusterObject
    {
        // A shared volume and its disk are one resource.
        var isDisk = input is ClusterResource or ClusterSharedVolume && (typeof(T) == typeof(ClusterResource) || typeof(T) == typeof(ClusterSharedVolume));
        if (input != null && (input is T || isDisk)) return new[] { kind.Find(connection, input.Key) ?? throw kind.NotFound(connection, input.Label) };
        var given = names.OfType<string>().ToArray();
        if (given.Length == 0) throw Errors.NoObject();
        return kind.Select(connection, given, Fail);
    }

    private protected IEnumerable<T> Targets<T>(Connection connection, ClusterObject? input, Kind<T> kind, StringCollection? names)
        where T : ClusterObject => Targets(connection, input, kind, names?.Cast<string?>().ToArray() ?? Array.Empty<string?>());

    /// <summary>The nodes that are meant. This computer is meant only if nothing but a cluster is given.</summary>
    private protected static string[] NodeNames(ClusterObject? input, StringCollection? names) => input switch
    {
        ClusterNode or ClusterFaultDomain { Type: FaultDomainType.Node } => new[] { input.Label },
        _ when names != null => names.Cast<string>().ToArray(),
        null or PowerShell.Cluster => new[] { Computer.Node },
        _ => throw Errors.Argument($"The input object '{input}' is not a node. Pass node objects, or use -Name."),
    };

    private IEnumerable<ClusterObject?> Inputs()
    {
        var input = Unwrap(InputObject);
        if (input is null || IsVirtualMachine(input)) return new ClusterObject?[] { null };
        return input is IEnumerable several && input is not string ? several.Cast<object?>().Select(Convert).ToList() : new[] { Convert(input) };
    }

    // What Hyper-V's Get-VM returns has given its properties to -VMId or -VMName already.
    private bool IsVirtualMachine(object input) => input is not ClusterObject &&
        new[] { "VMId", "VMName" }.Any(name => IsGiven(name) && PSObject.AsPSObject(InputObject).Properties[name] != null);

    private protected virtual ClusterObject Convert(object? input) => Unwrap(input) switch
    {
        ClusterObject clusterObject => clusterObject,
        ClusterQuorumSettings settings => settings.Cluster,
        ClusterOwnerNodeList owners => owners.ClusterObject,
        ClusterResourceDependency dependency => dependency.Resource,
        ClusterDiskInfo disk => disk.Cluster,
        ClusterAccessRule rule => rule.Cluster,
        ClusterSharedVolumeStateInfo state => state.Volume,
        ClusterCheckpoint checkpoint => checkpoint.Resource,
        ClusterParameter { ClusterObject: ClusterObject owner } => owner,
        null => throw Errors.NoObject(),
        var other => throw Errors.Argument($"The input object '{other}' is not an object of a cluster."),
    };
}
