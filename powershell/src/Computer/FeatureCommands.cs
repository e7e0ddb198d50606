using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>Separates the clustering features of a simulated computer from the other features that a command names.</summary>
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
        if (FindComputer() is { } computer) Act(computer.Reach(), names.ToArray());
        else Forward((nameof(Name), names.Count > 0 ? names.ToArray() : null));
    });

    private protected abstract void Act(SimulatedComputer computer, string[] patterns);

    private protected static bool IsOurs(string name) => WindowsFeature.All(true).Any(each => SimulatedComputer.Same(each.Name, name));

    // Where no real computer can be meant, any name is a healthy computer, as it is for New-Cluster.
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
        if (computer.ExtendsHost && !patterns.All(IsOurs) && Original != null)
        {
            if (!Computer.IsMeantBy(ComputerName)) HostAnswers.Tell(CommandName, WriteWarning);
            var ofHost = InvokeCommand.InvokeScript("& $args[0] -Name $args[1]", Original, patterns);
            WriteObject(ofHost.Where(each => !IsOurs($"{each.Properties[nameof(Name)]?.Value}")), enumerateCollection: true);
        }

        var ours = WindowsFeature.All(computer.HasFeature).Where(each => patterns.Any(pattern => Matches(pattern, each.Name)));
        WriteObject(ours, enumerateCollection: true);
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
        var others = patterns.Where(pattern => !WindowsFeature.All(true).Any(each => Matches(pattern, each.Name))).ToArray();
        if (others.Length > 0 || patterns.Length == 0)
        {
            if (!ChangesHost(computer, ComputerName, HostCommands.Features))
            {
                throw new ClusterCmdletException("NameDoesNotExist", ErrorCategory.InvalidArgument,
                    $"The feature name '{string.Join(",", others)}' is not valid. The simulated computer {computer.Name} has only the clustering features. " +
                    SessionGuard.Remedy(CommandName));
            }

            Forward((nameof(Name), others.Length > 0 ? others : null), (nameof(Restart), null), (nameof(ComputerName), null));
            if (others.Length == patterns.Length) return;
        }

        var namesClustering = patterns.Any(pattern => Matches(pattern, WindowsFeature.Clustering));
        if (!Installs && !namesClustering)
        {
            throw new ClusterCmdletException("NotSupported", ErrorCategory.NotImplemented, "A simulated computer always has the management tools.");
        }

        if (!ShouldProcess(computer.Name)) return;
        var changes = namesClustering && computer.HasFeature != Installs;
        if (changes || !computer.IsKnown) computer.Send("computer set", ("feature", Installs ? "Installed" : "Missing"));
        WriteObject(new FeatureOperationResult(changes ? [WindowsFeature.All(Installs)[0]] : []));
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
