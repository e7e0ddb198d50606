using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.Management.Automation;
using System.Management.Automation.Host;
using System.Threading;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// What all cmdlets have in common: connections that last as long as the cmdlet, and failures that are written, not thrown, so
/// that the next object goes on.
/// </summary>
public abstract class ClusterCommand : PSCmdlet, IDisposable
{
    /// <summary>Stands for -Wait left out: until it is done.</summary>
    private protected const int NoLimit = -1;

    private readonly Dictionary<string, Connection> connections = new Dictionary<string, Connection>(StringComparer.OrdinalIgnoreCase);
    private readonly ManualResetEventSlim stopped = new ManualResetEventSlim();

    /// <summary>The cmdlet as scripts call it, which is also the id of its errors that have none of their own.</summary>
    private protected string CommandName => MyInvocation.MyCommand.Name;

    public void Dispose()
    {
        Dispose(disposing: true);
        GC.SuppressFinalize(this);
    }

    protected virtual void Dispose(bool disposing)
    {
        foreach (var connection in connections.Values) connection.Dispose();
        connections.Clear();
    }

    protected sealed override void ProcessRecord() => Attempt($"running {CommandName}", Process);

    protected override void StopProcessing() => stopped.Set();

    private protected abstract void Process();

    /// <summary>The cluster of this name, or that of this computer; opened once.</summary>
    private protected Connection Connect(string? name)
    {
        if (!connections.TryGetValue(name ?? string.Empty, out var connection))
        {
            connections[name ?? string.Empty] = connection = Connection.Open(name);
        }

        return connection;
    }

    /// <summary>Does something and writes its failure. <paramref name="activity"/> ends "An error occurred while ...".</summary>
    private protected bool Attempt(string activity, Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (Win32Failure failure)
        {
            var error = Errors.Of(failure.Code, activity);
            error.Explanation = failure.Explanation;
            Fail(error);
        }
        catch (ClusterCmdletException failure)
        {
            Fail(failure);
        }

        return false;
    }

    private protected void Fail(ClusterCmdletException error) => WriteError(Errors.Record(error, CommandName));

    /// <summary>
    /// Waits until something is done, at most so many seconds; 0 looks once. Returns whether it is done. The clusters here move
    /// on when somebody looks, so waiting is looking.
    /// </summary>
    private protected bool WaitUntil(int seconds, Func<bool> done)
    {
        var clock = Stopwatch.StartNew();
        for (var pause = 5; ; pause = Math.Min(pause * 2, 100))
        {
            if (done()) return true;
            if (seconds != NoLimit && clock.Elapsed >= TimeSpan.FromSeconds(seconds)) return false;
            if (stopped.Wait(pause)) throw new PipelineStoppedException();
        }
    }

    /// <summary>Waits while a role is pending, or has failed and is tried again. Warns if it will not reach its goal.</summary>
    private protected void WaitFor(GroupHandle group, Goal goal, int seconds) => WaitUntil(seconds, () =>
    {
        _ = ClusterGroup.ReadState(group, out var state);
        return IsOver(group, goal, state == ClusterGroupState.Pending, state == ClusterGroupState.Failed);
    });

    /// <summary>Does the same for a resource.</summary>
    private protected void WaitFor(ResourceHandle resource, Goal goal, int seconds) => WaitUntil(seconds, () =>
    {
        var state = ClusterResource.ReadState(resource, out _, out _);
        return IsOver(resource, goal, state >= ClusterResourceState.Pending, state == ClusterResourceState.Failed);
    });

    private bool IsOver(ObjectHandle handle, Goal goal, bool isPending, bool hasFailed)
    {
        var outcome = Outcome.Of(handle, goal);
        if (outcome.IsHopeless) WriteWarning(outcome.Cause ?? Win32.Describe(outcome.Code));
        return outcome.IsHopeless || !(isPending || (hasFailed && outcome.GoesOn));
    }

    /// <summary>
    /// Asks before something that cannot be undone; -Force answers yes. Without anybody to ask it is an error, never a wait.
    /// </summary>
    private protected bool Confirmed(string target, string question, bool force)
    {
        if (!ShouldProcess(target)) return false;
        if (force) return true;
        try
        {
            return ShouldContinue(question, CommandName);
        }
        catch (Exception nobody) when (nobody is PSInvalidOperationException || nobody is HostException || nobody is PSNotImplementedException)
        {
            Fail(new ClusterCmdletException(null, ErrorCategory.InvalidOperation, $"{question} Nobody can be asked here: use -Force."));
            return false;
        }
    }
}
