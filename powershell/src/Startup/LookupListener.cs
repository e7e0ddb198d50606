using System;
using System.Collections.Generic;
using System.Diagnostics.Tracing;
using System.Management.Automation;
using System.Runtime.CompilerServices;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Hooks the command lookup of every runspace in the process, including those of parallel blocks and thread jobs, which load no profile and
/// inherit no module. It listens to the trace event that PowerShell raises, on the same thread, before each lookup.
/// </summary>
public sealed class LookupListener : EventListener
{
    private const int CommandLookupStart = 1;

    private static readonly Lazy<LookupListener> Instance = new(() => new LookupListener());
    private static readonly ConditionalWeakTable<EngineIntrinsics, SystemDrive> Drives = new();
    private static readonly HashSet<string> NounsOfPaths =
        ["Item", "ChildItem", "ItemProperty", "ItemPropertyValue", "Path", "Location", "Content", "File", "FileHash", "Csv", "Clixml", "Transcript"];

    private static volatile bool actsAlways;

    // Prevents reentry, because the hook's own work, such as importing a module, causes further command lookups.
    [ThreadStatic]
    private static bool isBusy;

    private LookupListener() => AppDomain.CurrentDomain.FirstChanceException += (_, thrown) => DuringTest(() =>
    {
        try
        {
            GapWatch.OnException(thrown.Exception);
        }
        catch (SystemException)
        {
            // Swallow the error, because an exception that escapes a FirstChanceException handler would end the process.
        }
    });

    private static bool IsInTest => TestFolder.Variable("CLUSAPI_STATE_DIR") != null;

    /// <summary>
    /// Starts to hook command lookups for the rest of the process. The hook acts only during a test, unless <paramref name="always"/> was
    /// ever true.
    /// </summary>
    public static void Start(bool always)
    {
        if (always) actsAlways = true;
        WritablePaths.Initialize();
        _ = Instance.Value;

        // Do not leave the guard of this runspace to the trace event alone, because a host can turn tracing off.
        if (ComputerModule.Engine?.InvokeCommand is { } commands) commands.PostCommandLookupAction = commands.PostCommandLookupAction - Guard + Guard;
    }

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "Microsoft-PowerShell-CommandDiscovery") EnableEvents(eventSource, EventLevel.Informational);
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (isBusy || eventData.EventId != CommandLookupStart || eventData.Payload[0] is not string command) return;
        if (ComputerModule.Engine is not { } engine) return;
        Exclusively(() =>
        {
            if (!actsAlways && !IsInTest) return;
            WindowsModules.Offer();
            Readers.RemoveIfTurnedOff(engine);
            ComputerModule.ImportFor(command);
            GapWatch.BeforeLookup(command);
            Subscribe(engine.InvokeCommand);
        });
        Exclusively(() => Drives.GetOrCreateValue(engine).Update(engine.SessionState, NodeFolders.Update(), command));
    }

    // Appends our command lookup handlers after any that the script has set. Called before each lookup, because a script may have replaced
    // them.
    private static void Subscribe(CommandInvocationIntrinsics commands)
    {
        commands.PreCommandLookupAction = commands.PreCommandLookupAction - BeforeSearch + BeforeSearch;
        commands.CommandNotFoundAction = commands.CommandNotFoundAction - AfterFailedSearch + AfterFailedSearch;
        commands.PostCommandLookupAction = commands.PostCommandLookupAction - AfterSearch + AfterSearch - Guard + Guard;
    }

    // Unlike the other handlers, the guard also acts outside a test, in a session.
    private static void Guard(object sender, CommandLookupEventArgs lookup)
    {
        if (!isBusy) Exclusively(() => HostGuard.Check(lookup));
    }

    private static void BeforeSearch(object sender, CommandLookupEventArgs lookup) => DuringTest(() =>
    {
        if (lookup.Command is null && Readers.FindQualified(lookup.CommandName) is { } reader) (lookup.Command, lookup.StopSearch) = (reader, true);
    });

    private static void AfterFailedSearch(object sender, CommandLookupEventArgs lookup) => DuringTest(() =>
    {
        if (lookup.Command is null && !GapWatch.IsRetry(lookup.CommandName)) lookup.Command = Readers.Import(lookup.CommandName);
    });

    private static void AfterSearch(object sender, CommandLookupEventArgs lookup) => DuringTest(() =>
    {
        if (((lookup.Command as AliasInfo)?.ResolvedCommand ?? lookup.Command) is not { } found) return;
        GapWatch.AfterLookup(found);
        if (ShortNames.FindInPlaceOf(lookup.CommandName, found) is { } function) lookup.Command = function;
        if (found is not CmdletInfo cmdlet) return;
        var takesPaths = NounsOfPaths.Contains(cmdlet.Noun);
        ArgumentWatchAttribute.AddTo(cmdlet, takesPaths);
        if (!takesPaths) return;
        ComputerModule.ImportIfRegistryIsMentioned();
        SharedVolumes.AddIfMentioned();
    });

    internal static void DuringTest(Action action)
    {
        if (!isBusy && IsInTest) Exclusively(action);
    }

    private static void Exclusively(Action action)
    {
        isBusy = true;
        try
        {
            action();
        }
        finally
        {
            isBusy = false;
        }
    }
}
