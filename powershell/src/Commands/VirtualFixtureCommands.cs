using System;
using System.Collections;
using System.Collections.Generic;
using System.ComponentModel;
using System.Linq;
using System.Management.Automation;
using Clusapi.Testing;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>A cluster for one Pester test. It is the TestCluster of the NuGet package.</summary>
/// <remarks>
/// A fixture belongs to the test or block that creates it. One within that block suspends it until that is removed.
/// The inner entry stays until its test or block is over, so that a Remove too many never reaches the outer fixture.
/// </remarks>
public abstract class VirtualFixtureCommand : ClusterCommand
{
    private protected const string Noun = "VirtualClusterFixture";

    private const string Variable = "global:__VirtualClusterFixture";

    // Of this runspace, with the innermost on top.
    private Stack<Entry> Entries
    {
        get
        {
            if (GetVariableValue(Variable) is not Stack<Entry> entries) SessionState.PSVariable.Set(Variable, entries = new());
            return entries;
        }
    }

    private protected void Begin(TestClusterOptions options)
    {
        Library.Prepare();
        var scopes = new PesterScope(this).Chain;
        while (Entries.Count > 0 && !(Entries.Peek().IsOpen && scopes.Skip(1).Contains(Entries.Peek().Scope))) DropForgotten();

        // A command for a simulated node must not reach a real computer.
        InvokeCommand.InvokeScript("Import-Module $args[0] -Global -Verbose:$false -ErrorAction Stop",
            System.IO.Path.Combine(Library.Folder, "FailoverClusters.Computer.psd1"));
        var entry = new Entry(scopes.FirstOrDefault(), Entries.FirstOrDefault()?.Cluster);
        Entries.Push(entry);
        options.Output = entry.Warnings.Enqueue;
        options.FailureOutput = entry.Reports.Enqueue;
        entry.Outer?.Suspend();
        try
        {
            entry.Cluster = new TestCluster(options);
            if (entry.Outer is null) StoreRevision.Fixture = entry.Cluster;
        }
        catch
        {
            entry.Outer?.Resume();
            throw;
        }

        _ = InvokeCommand.GetCommand("Out-Null", CommandTypes.Cmdlet); // Any lookup sets $env:TEMP: see LookupListener.
        WriteWarnings(entry);
        WriteObject(entry.Cluster);
    }

    private protected void End()
    {
        if (Entries.Count == 0) return;
        Library.Prepare();
        var pester = new PesterScope(this);
        while (Entries.Count > 1 && !pester.Chain.Contains(Entries.Peek().Scope!)) DropForgotten();
        var entry = Entries.Peek();
        if (pester.HasFailed) entry.Cluster?.MarkFailed();
        var error = entry.Close();
        while (entry.Reports.Count > 0) WriteInformation(new HostInformationMessage { Message = entry.Reports.Dequeue() }, ["PSHOST"]);
        if (error != null) ThrowTerminatingError(new ErrorRecord(error, CommandName, ErrorCategory.InvalidResult, null));
        WriteWarnings(entry);
    }

    // Its warnings must not fail the test that comes after it.
    private void DropForgotten()
    {
        var entry = Entries.Pop();
        var wasOpen = entry.IsOpen;
        _ = entry.Close();
        if (!wasOpen) return;
        WriteWarnings(entry);
        WriteWarning($"The previous fixture was still open, and is now removed. Call Remove-{Noun} in AfterEach.");
    }

    private void WriteWarnings(Entry entry)
    {
        while (entry.Warnings.Count > 0)
        {
            var text = entry.Warnings.Dequeue();
            if (entry.Cluster?.Warnings.Contains(text) == false) this.WriteAdvisory(text);
            else WriteWarning(text);
        }
    }

    private sealed class Entry(object? scope, TestCluster? outer)
    {
        internal object? Scope => scope;

        internal TestCluster? Outer => outer;

        /// <summary>Null if it could not be created.</summary>
        internal TestCluster? Cluster { get; set; }

        /// <summary>A cmdlet can write warnings only while it runs.</summary>
        internal Queue<string> Warnings { get; } = new();

        internal Queue<string> Reports { get; } = new();

        internal bool IsOpen => Cluster?.IsDisposed == false;

        internal ClusterWarningException? Close()
        {
            try
            {
                Cluster?.Dispose();
                return null;
            }
            catch (ClusterWarningException error)
            {
                return error;
            }
            finally
            {
                outer?.Resume();
            }
        }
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
    [Alias("Computer")] // Scripts may have abbreviated it before there was -Computers.
    public string? ComputerName { get; set; }

    [Parameter]
    public string? Release { get; set; }

    [Parameter]
    public SwitchParameter Instant { get; set; }

    [Parameter]
    public SwitchParameter Strict { get; set; }

    [Parameter]
    public Hashtable? Computers { get; set; }

    [Parameter]
    public Hashtable? Config { get; set; }

    [Parameter]
    public SwitchParameter FailOnWarnings { get; set; }

    [Parameter]
    public SwitchParameter WindowsDefaults { get; set; }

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
            Config = Config,
            FailOnWarnings = FailOnWarnings,
            WindowsDefaults = WindowsDefaults,
        };
        foreach (DictionaryEntry each in Computers ?? []) options.Computers[each.Key.ToString()] = Unwrap(each.Value) ?? "{}";
        foreach (var spelling in ComputerName is null ? [] : NameVariable.Spellings) options.Environment[spelling] = ComputerName;
        try
        {
            Begin(options);
        }
        catch (Exception error) when (error is ClusctlException or Win32Exception or ArgumentException or InvalidOperationException)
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
