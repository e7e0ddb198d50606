using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Base class of the replacements for built-in cmdlets such as Restart-Computer. They act on simulated computers, and forward other calls
/// to the original. Write-Parameters.ps1 generates their remaining parameters from the original's metadata.
/// </summary>
public abstract class SystemCommand : PSCmdlet
{
    // Common parameters that are not forwarded to the original cmdlet, because PowerShell already applies them to this cmdlet's output.
    private static readonly string[] NotForwarded =
        { "ErrorVariable", "WarningVariable", "InformationVariable", "OutVariable", "PipelineVariable", "OutBuffer" };

    private CommandInfo? original;

    private protected virtual string SystemModule => "Microsoft.PowerShell.Management";

    /// <summary>Whether the cmdlet cannot change or query the computer that it names, so that a test may pass it any name.</summary>
    private protected virtual bool OnlyPings => false;

    private protected string CommandName =>
        GetType().GetCustomAttributes(inherit: false).OfType<CmdletAttribute>().Select(each => $"{each.VerbName}-{each.NounName}").First();

    /// <summary>The built-in cmdlet that this cmdlet replaces, or null if the system does not have one.</summary>
    private protected virtual CommandInfo? Original => original ??= InvokeCommand
        .InvokeScript("Get-Command -Name $args[0] -ErrorAction Ignore", $@"{SystemModule}\{CommandName}").FirstOrDefault()?.BaseObject as CommandInfo;

    private protected static object? Unwrap(object? value) => value is PSObject wrapped ? wrapped.BaseObject : value;

    private protected static bool Matches(string pattern, string name) => new WildcardPattern(pattern, WildcardOptions.IgnoreCase).IsMatch(name);

    private protected static IEnumerable<string?> OrLocal(string[]? computers) => computers ?? new string?[] { null };

    private protected object? Given(string parameter) => MyInvocation.BoundParameters.TryGetValue(parameter, out var value) ? value : null;

    private protected bool IsSet(string parameter) => LanguagePrimitives.IsTrue(Given(parameter));

    /// <summary>
    /// Returns whether an unsimulated change may be applied to the real machine: if the script has named no computer and is not guarded,
    /// or if CLUSAPI_ALLOW_ON_HOST allows it.
    /// </summary>
    private protected bool ChangesHost(SimulatedComputer computer, string? named, string subject) =>
        ((computer.IsLocal && !HostCommands.IsGuarded && Computer.IsMeantBy(named)) || HostCommands.Admit(CommandName, subject)) && Original != null;

    /// <summary>
    /// Applies the second-hop credential check if the computer is remote and the call has no credentials of its own. Returns the computer.
    /// </summary>
    private protected SimulatedComputer LogOn(SimulatedComputer computer)
    {
        var hasOwn = SecondHop.IsCredential(Given("Credential")) || (Given("CertificateThumbprint") ?? Given("HostName")) != null;
        if (!computer.IsLocal && !hasOwn) SecondHop.Check(CommandName, computer.Name);
        return computer;
    }

    /// <summary>Polls until <paramref name="done"/> returns true, and returns false on timeout. Null seconds means no limit.</summary>
    private protected bool WaitUntil(Func<bool> done, double? seconds = null) =>
        Poll.Until(() => Stopping ? throw new PipelineStoppedException() : done(), seconds, System.Threading.CancellationToken.None.WaitHandle);

    /// <summary>
    /// Runs an action, and writes its failure as a non-terminating error, so that the cmdlet continues with the next computer or object.
    /// </summary>
    private protected void Attempt(object? target, Action action)
    {
        using var place = CmdletPlace.Enter(MyInvocation);
        try
        {
            action();
        }
        catch (ClusterCmdletException failure)
        {
            WriteError(new ErrorRecord(failure, failure.Id ?? CommandName, failure.Category, target));
        }
    }

    /// <summary>
    /// Forwards this call to the built-in cmdlet. Each of <paramref name="changes"/> replaces a parameter, or removes it if null.
    /// </summary>
    private protected void Forward(params (string Name, object? Value)[] changes)
    {
        using var pipeline = BeginOriginal(expectsInput: false, changes);
        pipeline.Process();
        pipeline.End();
    }

    private protected Hashtable ParametersWith(params (string Name, object? Value)[] changes)
    {
        var parameters = new Hashtable(MyInvocation.BoundParameters, StringComparer.OrdinalIgnoreCase);
        foreach (var name in NotForwarded) parameters.Remove(name);
        foreach (var (name, value) in changes)
        {
            if (value is null) parameters.Remove(name);
            else parameters[name] = value;
        }

        return parameters;
    }

    private protected SteppablePipeline BeginOriginal(bool expectsInput, params (string Name, object? Value)[] changes)
    {
        var parameters = ParametersWith(changes);
        if (Original is null || (parameters.ContainsKey("ComputerName") && !Original.Parameters.ContainsKey("ComputerName")))
        {
            throw new ClusterCmdletException("ComputerNotSimulated", ErrorCategory.ObjectNotFound,
                $"{parameters["ComputerName"] ?? "This computer"} is not a simulated computer, and this system has no {CommandName} for it. " +
                "Describe it with \"clusctl computer set\", or run the script with \"clusctl run --as NODE\".");
        }

        if (!OnlyPings) SimulatedComputer.RefuseRealComputers(parameters);
        return ForwardedCall.Begin(this, Original, parameters, expectsInput);
    }
}
