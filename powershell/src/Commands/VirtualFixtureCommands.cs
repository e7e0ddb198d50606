using System;
using System.Collections.Generic;
using System.ComponentModel;
using System.Management.Automation;
using Clusapi.Testing;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>A cluster for one Pester test. It is the TestCluster of the NuGet package.</summary>
public abstract class VirtualFixtureCommand : ClusterCommand
{
    private protected const string Noun = "VirtualClusterFixture";

    // Of this runspace. A cmdlet can write warnings only while it runs.
    private const string Variable = "global:__VirtualClusterFixture";

    private protected void Begin(TestClusterOptions options)
    {
        if (End()) WriteWarning($"The previous fixture was still open, and is now removed. Call Remove-{Noun} in AfterEach.");
        var warnings = new Queue<string>();
        options.Output = warnings.Enqueue;
        Library.Prepare();

        // A command for a simulated node must not reach a real computer.
        InvokeCommand.InvokeScript("Import-Module $args[0] -Global -Verbose:$false -ErrorAction Stop",
            System.IO.Path.Combine(Library.Folder, "FailoverClusters.Computer.psd1"));
        var cluster = new TestCluster(options);
        SessionState.PSVariable.Set(Variable, (cluster, warnings));
        while (warnings.Count > 0) WriteWarning(warnings.Dequeue());
        WriteObject(cluster);
    }

    /// <summary>Returns whether a fixture was open.</summary>
    private protected bool End()
    {
        if (GetVariableValue(Variable) is not ValueTuple<TestCluster, Queue<string>>(var cluster, var warnings)) return false;
        var wasOpen = !cluster.IsDisposed;
        Library.Prepare();
        cluster.Dispose();
        while (warnings.Count > 0) WriteWarning(warnings.Dequeue());
        return wasOpen;
    }
}

[Cmdlet(VerbsCommon.New, Noun)]
[OutputType(typeof(TestCluster))]
public sealed class NewVirtualClusterFixtureCommand : VirtualFixtureCommand
{
    [Parameter(Position = 0)]
    public string[]? Node { get; set; }

    [Parameter]
    public string? Name { get; set; }

    [Parameter]
    public string[]? StaticAddress { get; set; }

    [Parameter]
    public string? Path { get; set; }

    [Parameter]
    public string? ComputerName { get; set; }

    [Parameter]
    public string? Release { get; set; }

    [Parameter]
    public SwitchParameter Instant { get; set; }

    [Parameter]
    public SwitchParameter Strict { get; set; }

    private protected override void Process()
    {
        var options = new TestClusterOptions
        {
            Name = Name,
            Nodes = Node,
            Addresses = StaticAddress ?? [],
            File = Path is null ? null : GetUnresolvedProviderPathFromPSPath(Path),
            ComputerName = ComputerName,
            Release = Release,
            Instant = IfGiven(nameof(Instant), Instant.IsPresent),
            Strict = IfGiven(nameof(Strict), Strict.IsPresent),
        };
        foreach (var spelling in ComputerName is null ? [] : NameVariable.Spellings) options.Environment[spelling] = ComputerName;
        try
        {
            Begin(options);
        }
        catch (Exception error) when (error is ClusctlException or Win32Exception or ArgumentException)
        {
            // The test must not go on with the user's own clusters.
            ThrowTerminatingError(new ErrorRecord(error, CommandName, ErrorCategory.InvalidOperation, null));
        }
    }
}

[Cmdlet(VerbsCommon.Remove, Noun)]
public sealed class RemoveVirtualClusterFixtureCommand : VirtualFixtureCommand
{
    private protected override void Process() => End();
}
