using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Implements Get-ClusterLog, which writes one file per node. Simulated nodes share one log, so every file has the same messages.
/// </summary>
[Cmdlet(VerbsCommon.Get, "ClusterLog")]
[OutputType(typeof(FileInfo))]
public sealed class GetClusterLogCommand : ClusterObjectCommand
{
    private const string TimeFormat = "yyyy-MM-dd HH:mm:ss.fff";

    [Parameter(Position = 0)]
    public StringCollection? Node { get; set; }

    [Parameter]
    public string? Destination { get; set; }

    [Parameter]
    public string? PerformanceHistoryTimeFrame { get; set; }

    /// <summary>Restricts the log to this many of the most recent minutes.</summary>
    [Parameter]
    [Alias("Span")]
    public uint TimeSpan { get; set; }

    [Parameter]
    [Alias("lt")]
    public SwitchParameter UseLocalTime { get; set; }

    [Parameter]
    [Alias("scs")]
    public SwitchParameter SkipClusterState { get; set; }

    [Parameter]
    public SwitchParameter Health { get; set; }

    [Parameter]
    public SwitchParameter Netft { get; set; }

    [Parameter]
    public SwitchParameter ExportClusterPerformanceHistory { get; set; }

    [Parameter]
    public SwitchParameter NetworkDiagnostics { get; set; }

    [Parameter]
    public int NetworkDiagnosticsLevel { get; set; }

    [Parameter]
    public SwitchParameter NoCollateLogs { get; set; }

    [Parameter]
    public SwitchParameter ClusWmi { get; set; }

    private protected override void WarnOfIgnoredParameters() => WarnOfNoEffect(
        "only the cluster log is simulated", nameof(PerformanceHistoryTimeFrame), nameof(Health), nameof(Netft), nameof(ExportClusterPerformanceHistory),
        nameof(NetworkDiagnostics), nameof(NetworkDiagnosticsLevel), nameof(NoCollateLogs), nameof(ClusWmi));

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var folder = Destination is null ? DefaultFolders.Reports : GetUnresolvedProviderPathFromPSPath(Destination);
        if (!Directory.Exists(folder)) throw Errors.Argument($"The folder '{folder}' does not exist.");
        var nodes = (Node is null ? Kinds.Node.All(connection) : Targets(connection, null, Kinds.Node, Node)).ToList();
        SecondHop.CheckComputers(CommandName, nodes.Select(node => node.Name));
        SecondHop.AdviseOfNote(CommandName);
        var lines = WindowsLog.Lines(SkipClusterState ? null : connection, Lines()).ToList();
        foreach (var node in nodes)
        {
            var file = Destination is null
                ? Path.Combine(DefaultFolders.ReportsOf(node.Name) ?? Directory.CreateDirectory(Path.Combine(folder, $"{node.Name}_Reports")).FullName, "Cluster.log")
                : Path.Combine(folder, $"{node.Name}_cluster.log");
            WindowsLog.Save(file, lines);
            WriteObject(new FileInfo(file));
        }
    }

    private IEnumerable<string> Lines()
    {
        var folder = TestInterface.Send(string.Empty, "store folder").Member("folder") ?? string.Empty;
        var path = Path.Combine(folder, "cluster.log");
        if (folder.Length == 0 || !File.Exists(path)) yield break;
        var advancedMs = (long)TestInterface.Send(string.Empty, "clock show").Element("advancedMs");
        var since = TimeSpan == 0 ? DateTime.MinValue : DateTime.UtcNow.AddMilliseconds(advancedMs).AddMinutes(-(double)TimeSpan);
        using var log = new StreamReader(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
        while (log.ReadLine() is { } line)
        {
            if (!TryReadTime(line, out var time)) yield return line;
            else if (time >= since) yield return UseLocalTime ? time.ToLocalTime().ToString(TimeFormat, CultureInfo.InvariantCulture) + line.Substring(TimeFormat.Length) : line;
        }
    }

    private static bool TryReadTime(string line, out DateTime time)
    {
        time = default;
        return line.Length >= TimeFormat.Length && DateTime.TryParseExact(
            line.Substring(0, TimeFormat.Length), TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal, out time);
    }
}
