using System;
using System.Collections.Generic;
using System.Management.Automation;
using System.Management.Automation.Host;
using System.Threading;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// What all cmdlets have in common: connections that last as long as the cmdlet, and failures that are written, not thrown, so
/// that the next object goes on.
/// </summary>
public abstract partial class ClusterCommand : PSCmdlet, IDisposable
{
    /// <summary>Stands for -Wait left out: until it is done.</summary>
    private protected const int NoLimit = -1;

    private readonly Dictionary<string, Connection> connections = new Dictionary<string, Connection>(StringComparer.OrdinalIgnoreCase);
    private readonly ManualResetEventSlim stopped = new ManualResetEventSlim();

    /// <summary>The cmdlet as scripts call it, which is also the id of its errors that have none of their own.</summary>
    private protected string CommandName => MyInvocation.MyCommand.Name;

    /// <summary>Tells whether the cmdlet also works on a node that is down or cut off.</summary>
    private protected virtual bool WorksFromAnywhere => false;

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

    protected sealed override void BeginProcessing()
    {
        HiddenModule.WarnOnce(Host);
        if (ArgumentChecks.Refusal(this) is { } refusal) ThrowTerminatingError(refusal);
        WarnOfIgnoredParameters();
    }

    protected sealed override void ProcessRecord()
    {
        using var place = CmdletPlace.Enter(MyInvocation);
        using var hold = Freshness.Hold(true);
        if (MyInvocation.ExpectingInput && ArgumentChecks.Refusal(this) is { } refusal) WriteError(refusal);
        else if (Attempt("connecting", () => SecondHop.CheckCmdlet(CommandName))) Attempt($"running {CommandName}", Process);
    }

    protected override void StopProcessing() => stopped.Set();

    private protected abstract void Process();

    /// <summary>Runs once, however many objects the pipeline has.</summary>
    private protected virtual void WarnOfIgnoredParameters()
    {
    }

    /// <summary>The rest of the pipeline runs inside this call, and is the script's code.</summary>
    private protected new void WriteObject(object? value)
    {
        using var hold = Freshness.Hold(false);
        base.WriteObject(value);
    }

    /// <summary>The cluster of this name, or that of this computer; opened once.</summary>
    private protected Connection Connect(string? name)
    {
        if (!connections.TryGetValue(name ?? string.Empty, out var connection))
        {
            connections[name ?? string.Empty] = connection = WorksFromAnywhere ? Connection.OpenFromAnywhere(name) : Connection.Open(name);
            connection.Report = Fail;
            if (Computer.IsMeantBy(name) && !CommandName.Contains("-VirtualCluster")) Workstation.AdviseOfFallback(CommandName, connection.Cluster.Label);
        }

        return connection;
    }

    /// <summary>The cluster of an object, as <see cref="Connection.Reopen"/> opens it.</summary>
    private protected Connection Reconnect(Cluster home)
    {
        var name = home.Address;
        return connections.TryGetValue(name, out var connection) ? connection : TestInterface.Directly(() => Connect(name));
    }

    /// <summary>The cluster of this name; null if the cluster does not run.</summary>
    private protected Connection? TryConnect(string? name)
    {
        try
        {
            var connection = Connect(name);
            _ = connection.Handle.AskText(Control.GetName); // one that was opened earlier may have stopped since
            return connection;
        }
        catch (Win32Failure failure) when (Win32.IsUnreachable(failure.Code))
        {
            return null;
        }
    }

    private protected XElement Perform(Connection connection, string task, params (string Name, object? Value)[] arguments) =>
        new ClusterTask(connection, this).Run(task, arguments);

    private protected bool IsGiven(string parameter) => MyInvocation.BoundParameters.ContainsKey(parameter);

    /// <summary>The value of a parameter; null if it was left out.</summary>
    private protected T? IfGiven<T>(string parameter, T value) where T : struct => IsGiven(parameter) ? value : null;

    /// <summary>The one object of this name; a failure when there is none.</summary>
    private protected static T One<T>(Connection connection, Kind<T> kind, string? name) where T : ClusterObject
    {
        if (string.IsNullOrEmpty(name)) throw Errors.NoObject();
        return kind.Find(connection, name!) ?? throw kind.NotFound(connection, name!);
    }

    private protected static object? Unwrap(object? value) => value is PSObject wrapped ? wrapped.BaseObject : value;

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
            Fail(Errors.Of(failure, activity));
        }
        catch (ClusterCmdletException failure)
        {
            Fail(failure);
        }

        return false;
    }

    private protected void Fail(ClusterCmdletException error) => WriteError(Errors.Record(error, CommandName));

    /// <summary>
    /// Asks before something that cannot be undone; -Force answers yes. Without anybody to ask it is an error, never a wait.
    /// </summary>
    private protected bool Confirmed(string target, string question, bool force) => ShouldProcess(target) && (force || Asks(question));

    /// <summary>Asks a question of Windows that released scripts do not expect, so only in strict mode.</summary>
    private protected bool ConfirmedStrictly(string reason)
    {
        Library.Prepare();
        if (StrictMode.Selects("unconfirmed-setup")) return Asks($"{reason} Do you want to continue?");
        StrictMode.Advise(CommandName, $"{reason} The cmdlet asks for confirmation.", "Add -Force to an unattended script.");
        return true;
    }

    /// <summary>For parameters whose subject is not simulated.</summary>
    private protected void WarnOfNoEffect(string why, params string[] parameters) => this.AdviseOfNoEffect(why, parameters);

    private bool Asks(string question)
    {
        try
        {
            return ShouldContinue(question, CommandName);
        }
        catch (Exception nobody) when (nobody is PSInvalidOperationException || nobody is HostException || nobody is PSNotImplementedException)
        {
            Fail(new ClusterCmdletException(null, ErrorCategory.InvalidOperation, $"{question} This session cannot prompt for confirmation. Use -Force."));
            return false;
        }
    }
}
