using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

// Waiting, and the steps of cmdlets that have to wait before they can go on.
public abstract partial class ClusterCommand
{
    /// <summary>Waits until something is done, at most so many seconds; 0 looks once. Returns whether it is done.</summary>
    private protected bool WaitUntil(int seconds, Func<bool> done) => Poll.Until(done, seconds == NoLimit ? null : seconds, stopped.WaitHandle);

    /// <summary>Waits until a role has reached its goal or never will, and all its resources rest. Warns if it never will.</summary>
    private protected void WaitFor(GroupHandle group, Goal goal, int seconds) =>
        WaitFor(group, goal, seconds, () => !Outcome.Of(group, Goal.Settled).GoesOn);

    /// <summary>Does the same for a resource. It can be online while one of several addresses, of which it needs any, still starts.</summary>
    private protected void WaitFor(Connection connection, ResourceHandle resource, Goal goal, int seconds)
    {
        var providers = goal == Goal.Online ? ClusterResource.AllProviders(connection, resource.AskText(Control.GetId)) : new List<string>();
        WaitFor(resource, goal, seconds, () =>
            ClusterResource.ReadState(resource, out _, out _) < ClusterResourceState.Pending &&
            providers.TrueForAll(name => Kinds.Resource.Find(connection, name) is not { State: >= ClusterResourceState.Pending }));
    }

    private protected void WaitForMove(Connection connection, GroupHandle group, int seconds)
    {
        if (Await(group, Goal.Moved, seconds) is { IsHopeless: true } outcome) ReportFailedMove(connection, group, outcome);
    }

    private protected virtual void ReportFailedMove(Connection connection, GroupHandle group, Outcome outcome) => ReportStay(connection, outcome);

    private protected Outcome Await(ObjectHandle handle, Goal goal, int seconds)
    {
        var outcome = default(Outcome);
        WaitUntil(seconds, () => !(outcome = Outcome.Of(handle, goal)).GoesOn);
        return outcome;
    }

    /// <summary>Tells that a role has not left its node. Windows fails the cmdlet, but released tests expect it to return.</summary>
    private protected void ReportStay(Connection connection, Outcome outcome)
    {
        if (StrictMode.SelectsFor("incomplete-move", connection.Cluster.Name)) throw outcome.AsFailure();
        StrictMode.Warn(outcome.Code, CommandName, outcome.Cause ?? Win32.Describe(outcome.Code), "Handle the error of a role that stays on its node.");
        WriteWarning($"{outcome.Cause ?? Win32.Describe(outcome.Code)} On Windows, and in strict mode, this is an error.");
    }

    /// <summary>Waits until these roles rest, or are gone, or the cluster has stopped.</summary>
    private protected void WaitForGroups(Connection connection, IEnumerable<ClusterGroup> groups, int seconds)
    {
        var left = groups.Select(group => group.Key).ToList();
        WaitUntil(seconds, () =>
        {
            left.RemoveAll(group => Rests(connection, group));
            return left.Count == 0;
        });
    }

    /// <summary>The ids of the roles that are busy before a cmdlet acts, and that it therefore does not wait for.</summary>
    private protected static HashSet<string> Unsettled(Connection? connection) => new HashSet<string>(
        connection?.List(Listed.Groups).Select(group => group.Id).Where(id => !Rests(connection, id)) ?? Enumerable.Empty<string>());

    /// <summary>Begins to stop the roles of a cluster that has just started. Its own groups and its storage go on.</summary>
    private protected void StopRoles(Connection connection)
    {
        const uint ignoreLock = 1;
        foreach (var role in Kinds.Group.All(connection).Where(group => group.GroupType is >= GroupType.FileServer and not GroupType.UserManager))
        {
            Attempt($"stopping the clustered role '{role.Name}'", () =>
            {
                using var handle = Win32.Check(ClusApi.OpenClusterGroup(connection.Handle, role.Key));
                Win32.CheckStarted(ClusApi.OfflineClusterGroupEx2(handle, ignoreLock, IntPtr.Zero, 0, null));
            });
        }
    }

    private protected void BringOnline(Connection connection, ResourceHandle resource)
    {
        if (Win32.CheckStarted(ClusApi.OnlineClusterResourceEx2(resource, 0, IntPtr.Zero, 0, null))) WaitFor(connection, resource, Goal.Online, NoLimit);
    }

    private protected void TakeOffline(Connection connection, ResourceHandle resource, string? reason = null)
    {
        if (Win32.CheckStarted(ClusApi.OfflineClusterResourceEx2(resource, 0, IntPtr.Zero, 0, reason))) WaitFor(connection, resource, Goal.Offline, NoLimit);
    }

    /// <summary>The library deletes only what is offline.</summary>
    private protected void DeleteResource(Connection connection, ResourceHandle resource, string? reason = null)
    {
        TakeOffline(connection, resource, reason);
        var status = ClusApi.DeleteClusterResourceEx(resource, reason);
        if (status == Alternatives.DependentResourceExists) Alternatives.Delete(connection, resource, reason);
        else Win32.Check(status);
    }

    private static bool Rests(Connection connection, string group)
    {
        using var handle = ClusApi.OpenClusterGroup(connection.Handle, group);
        return handle.IsInvalid || !Outcome.Of(handle, Goal.Settled).GoesOn;
    }

    private void WaitFor(ObjectHandle handle, Goal goal, int seconds, Func<bool> rests)
    {
        var outcome = default(Outcome);
        WaitUntil(seconds, () => !(outcome = Outcome.Of(handle, goal)).GoesOn && rests());
        if (!outcome.IsHopeless) return;
        var cause = outcome.Cause ?? Win32.Describe(outcome.Code);
        if (this is StartClusterResourceCommand or StartClusterGroupCommand)
        {
            StrictMode.Refuse("failed-start", outcome.Code, CommandName, cause, "Handle the error of a start that fails.");
        }

        WriteWarning(cause);
    }
}
