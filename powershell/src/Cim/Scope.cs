using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>A computer that is asked, with the connection to its cluster. That is opened when it is first needed.</summary>
internal sealed class Scope : IDisposable
{
    private const uint IsMember = 2; // of NODE_CLUSTER_STATE

    private readonly Action<CimException>? report;
    private readonly string? target;
    private Connection? connection;
    private Source? source;

    /// <summary><paramref name="report"/> takes the failures of single instances; without it they are thrown.</summary>
    internal Scope(string? computer, string? cluster = null, Action<CimException>? report = null)
    {
        ComputerName = computer;
        target = cluster ?? (Computer.IsMeantBy(computer) ? null : computer);
        this.report = report;
    }

    /// <summary>As the script has named it; null for this computer.</summary>
    internal string? ComputerName { get; }

    internal bool IsLocal => Computer.IsMeantBy(ComputerName) || Schema.Same(ComputerName!.Split('.')[0], Computer.Name);

    internal Connection Connection => connection ??= Open();

    internal ClusterHandle Handle => Connection.Handle;

    internal Source Source => source ??= new Source(Connection.Cluster.Label, ComputerName, AnsweringNode());

    /// <summary>Answers that depend only on the type of a resource.</summary>
    internal Dictionary<string, TypeFacts> Types { get; } = new Dictionary<string, TypeFacts>(StringComparer.OrdinalIgnoreCase);

    /// <summary>Tells whether the computer has the namespace. A member of a cluster that is down has it, too.</summary>
    internal bool HasCluster
    {
        get
        {
            try
            {
                _ = Connection;
                return true;
            }
            catch (CimException failure) when (Win32.IsUnreachable(failure.ErrorCode))
            {
                return IsNode;
            }
        }
    }

    private bool IsNode => ClusApi.GetNodeClusterState(target ?? Computer.Node, out var state) == Win32.Success && (state & IsMember) != 0;

    // The host name would mislead: the machine of a site may have another one.
    private string Called => (target ?? Computer.ChosenName) is string name ? $" '{name}'" : string.Empty;

    public void Dispose() => connection?.Dispose();

    /// <summary>Reads from each subject and closes it. One that is deleted meanwhile is left out, and one that fails is reported.</summary>
    internal IEnumerable<T> Each<T>(IEnumerable<Subject> subjects, Func<Subject, IEnumerable<T>> read) => subjects.SelectMany(subject =>
    {
        try
        {
            using (subject) return read(subject).ToArray();
        }
        catch (Win32Failure failure) when (Win32.IsGone(failure.Code))
        {
            return Array.Empty<T>();
        }
        catch (Win32Failure failure) when (report != null && !Win32.IsUnreachable(failure.Code))
        {
            report(CimException.Of(failure, $"{subject.Class.CimClassName} '{subject.Name}' cannot be read."));
            return Array.Empty<T>();
        }
    });

    private Connection Open()
    {
        try
        {
            return Connection.Open(target);
        }
        catch (Win32Failure failure) when (failure.Code == Win32.EndpointNotRegistered && !IsNode)
        {
            throw new CimException(
                CimStatus.InvalidNamespace,
                $"Invalid namespace. The computer{Called} is in no cluster, so it has no {Schema.Namespace}. " +
                "Create a cluster, or name one with -ComputerName.",
                failure.Code);
        }
        catch (Win32Failure failure)
        {
            throw CimException.Of(failure, $"The cluster of the computer{Called} cannot be reached.");
        }
    }

    // The node that was named; for the name of the cluster, the node that has the core group.
    private string AnsweringNode()
    {
        using var named = ClusApi.OpenClusterNode(Handle, IsLocal ? Computer.Node : ComputerName!.Split('.')[0]);
        if (!named.IsInvalid) return named.AskText(Control.GetName);
        using var core = ClusApi.OpenClusterGroup(Handle, "Cluster Group");
        return core.IsInvalid ? Connection.List(Listed.Nodes)[0].Name : ClusterGroup.ReadState(core, out _);
    }
}
