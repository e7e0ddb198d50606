using System;
using System.Collections.Generic;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Shows the steps of a setup call as a progress bar, which goes when the call is over, and remembers its advice. The
/// library reports on the thread of the cmdlet.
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

    /// <summary>To be given to the library. It lives as long as this object.</summary>
    internal SetupProgress Callback { get; }

    /// <summary>Warnings without a status, such as those about the voters of a real cluster.</summary>
    internal List<string> Advice { get; } = new List<string>();

    /// <summary>The object of the first report: a new name of a cluster, as the library has read it. Null before that.</summary>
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
            // Nothing may leave a callback. After Ctrl+C the call is finished, and then the cmdlet ends.
        }

        return 1;
    }

    private static string Words(SetupPhase phase) => Regex.Replace(phase.ToString(), "(?<=[a-z])(?=[A-Z])", " ");
}
