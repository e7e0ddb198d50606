using System;
using System.Collections;
using System.Linq;
using System.Management.Automation;
using System.Reflection;
using System.Threading;
using Microsoft.FailoverClusters.PowerShell.Computers;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>
/// Base class of the replacements for Windows' CIM and WMI cmdlets. They answer requests for root\MSCluster and simulated computers, and
/// forward all others to the original cmdlet.
/// </summary>
public abstract partial class CimCommand : PSCmdlet, IDisposable
{
    private const string Piped = "InputObject";

    // Common parameters that are not forwarded to the original cmdlet, because PowerShell already applies them to this cmdlet's output.
    private static readonly string[] NotHandedOn =
        { "ErrorVariable", "WarningVariable", "InformationVariable", "OutVariable", "PipelineVariable", "OutBuffer" };

    private readonly CancellationTokenSource stop = new CancellationTokenSource();
    private CommandInfo? system;
    private bool hasLooked;

    private protected CancellationToken Stop => stop.Token;

    private protected virtual bool AsWmi => false;

    /// <summary>
    /// The cmdlet's declared name, such as Get-CimInstance, without the prefix with which the module is imported on Windows.
    /// </summary>
    private protected string CommandName => GetType().GetCustomAttributes<CmdletAttribute>().Select(name => $"{name.VerbName}-{name.NounName}").Single();

    /// <summary>Whether PowerShell has an original cmdlet of this name, to which requests can be forwarded.</summary>
    private protected bool HasSystem
    {
        get
        {
            if (hasLooked) return system != null;
            hasLooked = true;
            var name = $@"{(AsWmi ? "Microsoft.PowerShell.Management" : "CimCmdlets")}\{CommandName}";
            system = InvokeCommand.InvokeScript("Get-Command -Name $args[0] -ErrorAction Ignore", name).FirstOrDefault()?.BaseObject as CommandInfo;
            return system != null;
        }
    }

    public void Dispose()
    {
        Dispose(disposing: true);
        GC.SuppressFinalize(this);
    }

    protected virtual void Dispose(bool disposing) => stop.Dispose();

    protected sealed override void BeginProcessing() => HiddenModule.WarnOnce(Host);

    protected sealed override void ProcessRecord() => Attempt(null, () =>
    {
        using var place = CmdletPlace.Enter(MyInvocation);
        CheckSecondHop();
        ArgumentChecks.NoteNullComputer(CommandName, MyInvocation);
        if (!AnswerForComputers()) Process();
    });

    protected override void StopProcessing() => stop.Cancel();

    private protected abstract void Process();

    private protected static object? Unwrap(object? value) => value is PSObject wrapped ? wrapped.BaseObject : value;

    private protected bool IsGiven(string parameter) => MyInvocation.BoundParameters.ContainsKey(parameter);

    /// <summary>
    /// Runs an action, and writes its failure as a non-terminating error, so that the cmdlet continues with the next computer or object.
    /// </summary>
    private protected void Attempt(object? target, Action action)
    {
        try
        {
            action();
        }
        catch (Win32Failure failure)
        {
            WriteError(CimException.Of(failure).Record(AsWmi, target));
        }
        catch (CimException failure)
        {
            WriteError(failure.Record(AsWmi, target));
        }
    }

    /// <summary>
    /// Forwards this call to PowerShell's original cmdlet. Each of <paramref name="changes"/> replaces a parameter, or removes it if null.
    /// </summary>
    private protected void HandOn(params (string Name, object? Value)[] changes)
    {
        var parameters = new Hashtable(MyInvocation.BoundParameters, StringComparer.OrdinalIgnoreCase);
        foreach (var name in NotHandedOn) parameters.Remove(name);
        foreach (var (name, value) in changes)
        {
            if (value is null) parameters.Remove(name);
            else parameters[name] = value;
        }

        // Replace this module's CimSession objects with their computer names, because the original cmdlet cannot use them.
        if (parameters["CimSession"] is object[] sessions)
        {
            parameters["CimSession"] = Array.ConvertAll(sessions, session => (Unwrap(session) as CimSession)?.ComputerName ?? session);
        }

        // Pass piped input through the pipeline again: the original cmdlet binds it by type, not always to -InputObject.
        var input = MyInvocation.ExpectingInput ? parameters[Piped] : null;
        if (input != null) parameters.Remove(Piped);
        if (Unwrap(input) is CimSession own) (parameters["CimSession"], input) = (own.ComputerName, null);
        if (ShutsDown() && SimulatedComputer.Variable("CLUSAPI_STATE_DIR") != null) throw ShutdownOfHost();
        if (HostCommands.IsGuarded && WouldChangeHost(parameters) && !HostCommands.Admit(CommandName, "system"))
        {
            ThrowTerminatingError(HostCommands.Refusal(CommandName));
        }

        try
        {
            SimulatedComputer.RefuseRealComputers(parameters);
        }
        catch (ClusterCmdletException refusal)
        {
            throw new CimException(CimStatus.Failed, refusal.Message, refusal.Code);
        }

        using var pipeline = ForwardedCall.Begin(this, system!, parameters, expectsInput: input != null);
        _ = input is null ? pipeline.Process() : pipeline.Process(input);
        pipeline.End();
    }

    private static bool WouldChangeHost(Hashtable parameters) => parameters["MethodName"] is string method
        && !HostCommands.Lists("Get* Enum* Check* Find* Is* Query* Test*", method) && IncludesHost(parameters["ComputerName"] ?? parameters["CimSession"]);

    private static bool IncludesHost(object? target) => Unwrap(target) switch
    {
        null => true,
        string name => SimulatedComputer.Find(name) != null,
        object[] all => Array.Exists(all, IncludesHost),
        var session => IncludesHost(PSObject.AsPSObject(session).Properties["ComputerName"]?.Value),
    };
}
