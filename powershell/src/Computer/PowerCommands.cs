using System;
using System.Collections.Generic;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>Base class of the replacements for Restart-Computer and Stop-Computer, which act on simulated computers.</summary>
public abstract class PowerCommand : SystemCommand
{
    [Parameter(Position = 0, ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
    [Alias("CN", "__SERVER", "Server", "IPAddress")]
    [ValidateNotNullOrEmpty]
    public string[]? ComputerName { get; set; }

    [Parameter(Position = 1)]
    public object? Credential { get; set; }

    // The following parameters exist only in Windows PowerShell, and are declared so that its scripts run unchanged.
    [Parameter]
    public SwitchParameter AsJob { get; set; }

    [Parameter]
    [Alias("Authentication")]
    public object? DcomAuthentication { get; set; }

    [Parameter]
    public object? Impersonation { get; set; }

    [Parameter]
    public object? Protocol { get; set; }

    [Parameter]
    public int ThrottleLimit { get; set; }

    private protected abstract string ErrorId { get; }

    protected override void ProcessRecord()
    {
        var real = new List<string?>();
        foreach (var name in OrLocal(ComputerName))
        {
            Attempt(name, () =>
            {
                if (SimulatedComputer.Find(name) is not { } computer) real.Add(UnlessHostOfTest(name));
                else if (ShouldProcess(computer.Name))
                {
                    this.AdviseOfNoEffect("a simulated computer returns no job", nameof(AsJob));
                    Act(LogOn(computer.Reach(ErrorId)));
                }
            });
        }

        if (real.Count > 0) Attempt(real[0], () => Forward((nameof(ComputerName), real.Count == 1 ? real[0] : real.ToArray())));
    }

    private protected abstract void Act(SimulatedComputer computer);

    private string? UnlessHostOfTest(string? name)
    {
        var isHost = Computer.IsMeantBy(name) || SimulatedComputer.Same(SimulatedComputer.Read(name).NetBiosName, Environment.MachineName);
        if (!isHost || SimulatedComputer.Variable("CLUSAPI_STATE_DIR") is null) return name;
        throw new ClusterCmdletException(ErrorId, ErrorCategory.PermissionDenied,
            "This computer is not simulated, and is not shut down while CLUSAPI_STATE_DIR is set. " +
            "Run the script with \"clusctl run --as NODE\".");
    }
}

[Cmdlet(VerbsLifecycle.Restart, "Computer", SupportsShouldProcess = true)]
public sealed partial class RestartComputerCommand : PowerCommand
{
    private readonly List<string> awaited = [];

    [Parameter]
    [ValidateSet("Wmi", "WinRM", "PowerShell")]
    public string? For { get; set; }

    private protected override string ErrorId => "RestartcomputerFailed";

    // For -Wait, waits until the restarted computers are on again. As on Windows, their cluster service may still be starting then.
    protected override void EndProcessing()
    {
        bool AreBack()
        {
            awaited.RemoveAll(name => SimulatedComputer.Read(name) is { IsShuttingDown: false, IsOff: false });
            return awaited.Count == 0;
        }

        WaitUntil(AreBack, Given(nameof(Timeout)) is int and >= 0 ? Timeout : null);
        foreach (var name in awaited)
        {
            var late = new TimeoutException($"The computer {name} did not finish restarting within {Timeout} seconds.");
            WriteError(new ErrorRecord(late, "RestartComputerTimeout", ErrorCategory.OperationTimeout, name));
        }
    }

    private protected override void Act(SimulatedComputer computer)
    {
        if (!Wait && Array.Find([nameof(Timeout), nameof(For), nameof(Delay)], name => Given(name) != null) is { } needsWait)
        {
            throw Errors.Usage("RestartComputerInvalidParameter", $"-{needsWait} is valid only with -Wait. Add -Wait.");
        }

        if (Wait && computer.IsLocal)
        {
            throw Errors.Usage("CannotWaitLocalComputer", $"Cannot wait for the local computer {computer.Name} to restart.");
        }

        computer.Send("computer reboot", ("administrator", true));
        if (Wait) awaited.Add(computer.Name);
    }
}

[Cmdlet(VerbsLifecycle.Stop, "Computer", SupportsShouldProcess = true)]
public sealed partial class StopComputerCommand : PowerCommand
{
    private protected override string ErrorId => "StopComputerException";

    private protected override void Act(SimulatedComputer computer) => computer.Send("computer off", ("administrator", true));
}
