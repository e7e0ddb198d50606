using System;
using System.Diagnostics.Tracing;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Reaches every runspace of this process, including those of parallel blocks and thread jobs, which load no profile and inherit
/// no module. PowerShell raises a trace event before it looks up a command, and a listener runs on the thread of that lookup.
/// </summary>
public sealed class LookupListener : EventListener
{
    private const int CommandLookupStart = 1;

    private static readonly Lazy<LookupListener> Instance = new(() => new LookupListener());
    private static volatile bool actsAlways;

    [ThreadStatic]
    private static bool isBusy; // An import looks up commands, too.

    private LookupListener()
    {
    }

    /// <summary>Listens until the process ends. Unless <paramref name="always"/> was set once, it acts only during a test.</summary>
    public static void Start(bool always)
    {
        if (always) actsAlways = true;
        _ = Instance.Value;
    }

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "Microsoft-PowerShell-CommandDiscovery") EnableEvents(eventSource, EventLevel.Informational);
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (isBusy || eventData.EventId != CommandLookupStart || eventData.Payload[0] is not string command) return;
        if (!actsAlways && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("CLUSAPI_STATE_DIR"))) return;
        isBusy = true;
        try
        {
            if (command.EndsWith("Import-Module", StringComparison.OrdinalIgnoreCase)) WindowsModules.Offer();
            ComputerModule.ImportFor(command);
        }
        finally
        {
            isBusy = false;
        }
    }
}
