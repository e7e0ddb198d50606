using System;
using System.Collections.Generic;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Shows the steps of a setup call as a progress bar, which goes when the call is over, and remembers what was not right. The
/// library reports on the thread of the cmdlet.
/// </summary>
internal sealed class SetupBar : IDisposable
{
    private const int ReportContinue = 2;
    private const int ReportEnd = 3;
    private const int ReportText = 4;
    private const int Informational = 1;

    private readonly Cmdlet cmdlet;
    private readonly ProgressRecord record;
    private readonly Dictionary<string, uint> retried = new Dictionary<string, uint>(StringComparer.Ordinal);

    internal SetupBar(Cmdlet cmdlet, string activity)
    {
        this.cmdlet = cmdlet;
        record = new ProgressRecord(1, activity, " ");
        Callback = Report;
    }

    /// <summary>To be given to the library. It lives as long as this object.</summary>
    internal SetupProgress Callback { get; }

    /// <summary>Steps that ended with a status: what they were about, and the status.</summary>
    internal List<(SetupPhase Phase, string Subject, uint Status)> Problems { get; } = new List<(SetupPhase, string, uint)>();

    /// <summary>Warnings without a status, such as those about the voters of a real cluster.</summary>
    internal List<string> Advice { get; } = new List<string>();

    /// <summary>The first node that did not pass validation; one that is only slow does not count.</summary>
    internal (string Name, uint Status)? RefusedNode { get; private set; }

    /// <summary>Why the library refused that node.</summary>
    internal string? Refusal { get; private set; }

    public void Dispose()
    {
        record.RecordType = ProgressRecordType.Completed;
        cmdlet.WriteProgress(record);
    }

    private int Report(IntPtr argument, int phase, int phaseType, int severity, uint percent, string? name, uint status)
    {
        if (phaseType == ReportEnd && severity != Informational && status != 0) Problems.Add(((SetupPhase)phase, name ?? string.Empty, status));
        if (phaseType == ReportText && severity != Informational && status == 0 && name != null) Advice.Add(name);
        if ((SetupPhase)phase == SetupPhase.ValidateNodeState && name != null) NoteValidation(name, phaseType, status);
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

    // The call may end while it still validates or retries a node, whose phase then ends as timed out or aborted.
    private void NoteValidation(string node, int phaseType, uint status)
    {
        if (phaseType == ReportText && RefusedNode is null) Refusal = node;
        if (phaseType == ReportContinue && status != 0) retried[node] = status;
        if (phaseType != ReportEnd || status == 0) return;
        if (status is not (Win32.Timeout or Win32.RequestAborted) || retried.TryGetValue(node, out status)) RefusedNode ??= (node, status);
    }

    private static string Words(SetupPhase phase) => Regex.Replace(phase.ToString(), "(?<=[a-z])(?=[A-Z])", " ");
}
