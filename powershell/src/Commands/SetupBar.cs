using System;
using System.Collections.Generic;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Shows the phases of a setup call, such as CreateCluster, in a PowerShell progress bar, and collects the call's warnings. The library
/// invokes the callback on the cmdlet's thread.
/// </summary>
internal sealed class SetupBar : IDisposable
{
    private const int ReportText = 4;
    private const int Informational = 1;

    private readonly Cmdlet cmdlet;
    private readonly ProgressRecord record;

    internal SetupBar(Cmdlet cmdlet, string activity)
    {
        this.cmdlet = cmdlet;
        record = new ProgressRecord(1, activity, " ");
        Callback = Report;
    }

    /// <summary>The progress callback to pass to the setup call. This property keeps the delegate from being garbage-collected.</summary>
    internal SetupProgress Callback { get; }

    /// <summary>The warning texts that the setup call reported without an error code, such as advice about quorum voters.</summary>
    internal List<string> Advice { get; } = new List<string>();

    /// <summary>
    /// The object name in the first progress report, or null before it. When a cluster gets a name, this is that name as the API parsed it.
    /// </summary>
    internal string? Subject { get; private set; }

    public void Dispose()
    {
        record.RecordType = ProgressRecordType.Completed;
        cmdlet.WriteProgress(record);
    }

    private int Report(IntPtr argument, int phase, int phaseType, int severity, uint percent, string? name, uint status)
    {
        Subject ??= name;
        if (phaseType == ReportText && severity != Informational && status == 0 && name != null) Advice.Add(name);
        record.PercentComplete = (int)percent;
        record.StatusDescription = $"{Words((SetupPhase)phase)} {name}";
        try
        {
            cmdlet.WriteProgress(record);
        }
        catch (RuntimeException)
        {
            // An exception must not escape into native code. After Ctrl+C, the setup call runs to completion, and then the cmdlet stops.
        }

        return 1;
    }

    private static string Words(SetupPhase phase) => Regex.Replace(phase.ToString(), "(?<=[a-z])(?=[A-Z])", " ");
}
