using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>Base class of the simulated *-WindowsFeature cmdlets. Only the feature Failover-Clustering has an effect.</summary>
public abstract class FeatureCommand : SystemCommand
{
    internal const string ServerManager = nameof(ServerManager);

    private readonly List<string> names = [];

    [Parameter(Position = 0, ValueFromPipeline = true)]
    [ValidateNotNullOrEmpty]
    public object[]? Name { get; set; }

    [Parameter]
    [Alias("CN")]
    public string? ComputerName { get; set; }

    [Parameter]
    public object? Credential { get; set; }

    [Parameter]
    public string? LogPath { get; set; }

    [Parameter]
    public string? Vhd { get; set; }

    private protected override string SystemModule => ServerManager;

    protected override void ProcessRecord() =>
        names.AddRange((Name ?? []).Select(each => (PSObject.AsPSObject(each).Properties[nameof(Name)]?.Value ?? each).ToString()));

    protected override void EndProcessing() => Attempt(ComputerName, () =>
    {
        if (MyInvocation.ExpectingInput && names.Count == 0) return;
        ArgumentChecks.NoteNullComputer(CommandName, MyInvocation);
        if (FindComputer() is { } computer) Act(LogOn(computer.Reach()), names.ToArray());
        else Forward((nameof(Name), names.Count > 0 ? names.ToArray() : null));
    });

    private protected abstract void Act(SimulatedComputer computer, string[] patterns);

    private protected static bool IsOurs(string name) => WindowsFeature.All(true).Any(each => SimulatedComputer.Same(each.Name, name));

    // Returns the simulated computer to act on, or null to forward the call to the real cmdlet. If no real cmdlet exists, any name counts
    // as a healthy simulated computer, as in New-Cluster.
    private SimulatedComputer? FindComputer() => Vhd != null ? null
        : SimulatedComputer.Find(ComputerName) ?? (Original is null && SimulatedComputer.Read(ComputerName) is { IsSimulated: true } any ? any : null);
}

[Cmdlet(VerbsCommon.Get, "WindowsFeature")]
[OutputType(typeof(WindowsFeature))]
public sealed class GetWindowsFeatureCommand : FeatureCommand
{
    private protected override void Act(SimulatedComputer computer, string[] patterns)
    {
        if (patterns.Length == 0) patterns = ["*"];
        var found = WindowsFeature.Select(computer, patterns);
        FeaturesOfRoles.NoteGaps(computer, patterns, found);
        WriteObject(found, enumerateCollection: true);
    }
}

public abstract class FeatureChangeCommand : FeatureCommand
{
    [Parameter]
    public SwitchParameter IncludeManagementTools { get; set; }

    [Parameter]
    public SwitchParameter Restart { get; set; }

    private protected abstract bool Installs { get; }

    private protected override void Act(SimulatedComputer computer, string[] patterns)
    {
        var named = WindowsFeature.Select(computer, patterns);
        if (named.Length == 0)
        {
            throw new ClusterCmdletException("NameDoesNotExist", ErrorCategory.InvalidArgument,
                $"No feature of the simulated computer {computer.Name} matches '{string.Join(",", patterns)}'. Specify the full name.");
        }

        var recorded = named.Where(each => each.Name == WindowsFeature.Clustering || !IsOurs(each.Name)).ToList();
        if (!Installs && recorded.Count == 0)
        {
            Gaps.NoteMissing($"{CommandName} {named[0].Name}");
            throw new ClusterCmdletException("NotSupported", ErrorCategory.NotImplemented, "A simulated computer always has the management tools.");
        }

        if (!ShouldProcess(computer.Name)) return;
        var changed = recorded.Where(each => each.Installed != Installs).Select(each => each.Name).ToArray();
        if (!computer.IsKnown) computer.Send("computer set");
        if (changed.Length > 0) computer.Send("computer features", ("features", changed), ("installed", Installs));
        WriteObject(new FeatureOperationResult(WindowsFeature.Select(computer, changed)));
    }
}

[Cmdlet(VerbsLifecycle.Install, "WindowsFeature", SupportsShouldProcess = true)]
[OutputType(typeof(FeatureOperationResult))]
public sealed class InstallWindowsFeatureCommand : FeatureChangeCommand
{
    [Parameter]
    public SwitchParameter IncludeAllSubFeature { get; set; }

    [Parameter]
    public string[]? Source { get; set; }

    [Parameter]
    public string? ConfigurationFilePath { get; set; }

    private protected override bool Installs => true;
}

[Cmdlet(VerbsLifecycle.Uninstall, "WindowsFeature", SupportsShouldProcess = true)]
[OutputType(typeof(FeatureOperationResult))]
public sealed class UninstallWindowsFeatureCommand : FeatureChangeCommand
{
    [Parameter]
    public SwitchParameter Remove { get; set; }

    private protected override bool Installs => false;
}
