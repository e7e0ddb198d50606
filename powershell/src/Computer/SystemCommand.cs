using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// A cmdlet that has the name of a system cmdlet. It acts on simulated computers, and forwards everything else.
/// Write-Parameters.ps1 generates the other part of each partial class, from the metadata of the system cmdlet.
/// </summary>
public abstract class SystemCommand : PSCmdlet
{
    // This cmdlet fills these variables itself, also with what the system cmdlet writes.
    private static readonly string[] NotForwarded =
        { "ErrorVariable", "WarningVariable", "InformationVariable", "OutVariable", "PipelineVariable", "OutBuffer" };

    private CommandInfo? original;

    private protected virtual string SystemModule => "Microsoft.PowerShell.Management";

    private protected string CommandName =>
        GetType().GetCustomAttributes(inherit: false).OfType<CmdletAttribute>().Select(each => $"{each.VerbName}-{each.NounName}").First();

    /// <summary>The system cmdlet, or null.</summary>
    private protected virtual CommandInfo? Original => original ??= InvokeCommand
        .InvokeScript("Get-Command -Name $args[0] -ErrorAction Ignore", $@"{SystemModule}\{CommandName}").FirstOrDefault()?.BaseObject as CommandInfo;

    private protected static object? Unwrap(object? value) => value is PSObject wrapped ? wrapped.BaseObject : value;

    private protected static bool Matches(string pattern, string name) => new WildcardPattern(pattern, WildcardOptions.IgnoreCase).IsMatch(name);

    private protected static IEnumerable<string?> OrLocal(string[]? computers) => computers ?? new string?[] { null };

    private protected object? Given(string parameter) => MyInvocation.BoundParameters.TryGetValue(parameter, out var value) ? value : null;

    private protected bool IsSet(string parameter) => LanguagePrimitives.IsTrue(Given(parameter));

    /// <summary>
    /// Tells whether the host takes a change that a simulated computer cannot. It does if the script itself runs as that computer
    /// and has named none, or if the user allows it.
    /// </summary>
    private protected bool ChangesHost(SimulatedComputer computer, string? named, string subject) =>
        ((computer.ExtendsHost && Computer.IsMeantBy(named)) || SessionGuard.Admit(CommandName, subject)) && Original != null;

    /// <summary>Checks that this command has credentials for the computer, and returns it.</summary>
    private protected SimulatedComputer LogOn(SimulatedComputer computer)
    {
        var hasOwn = SecondHop.IsCredential(Given("Credential")) || (Given("CertificateThumbprint") ?? Given("HostName")) != null;
        if (!computer.IsLocal && !hasOwn) SecondHop.Check(CommandName);
        return computer;
    }

    /// <summary>Returns whether it is done within so many seconds. Null sets no limit.</summary>
    private protected bool WaitUntil(Func<bool> done, double? seconds = null) =>
        Poll.Until(() => Stopping ? throw new PipelineStoppedException() : done(), seconds, System.Threading.CancellationToken.None.WaitHandle);

    /// <summary>Does something and writes its failure, so that the next computer or object goes on.</summary>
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

    /// <summary>Runs the system cmdlet. <paramref name="changes"/> replace parameters; null removes one.</summary>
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

        return ForwardedCall.Begin(this, Original, parameters, expectsInput);
    }
}
