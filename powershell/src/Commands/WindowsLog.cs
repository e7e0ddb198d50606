using System.Collections.Generic;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Text;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Converts the simulation's log to the encoding, section titles and line format of a Windows cluster log, so that log parsers can read it.
/// The messages and the columns of the sections differ from Windows.
/// </summary>
internal static class WindowsLog
{
    private static readonly Regex OwnLine = new(@"^(?<date>\d{4}-\d\d-\d\d) (?<time>\S+) \[(?<process>\d{1,10})[^\]]*\] (?<level>\w+) ");

    internal static void Save(string path, IEnumerable<string> lines) =>
        File.WriteAllText(path, string.Concat(lines.Select(line => line + "\r\n")), Encoding.Unicode);

    /// <summary>
    /// Returns the log's lines in Windows' format, preceded by a summary of the cluster's state unless <paramref name="connection"/> is
    /// null.
    /// </summary>
    internal static IEnumerable<string> Lines(Connection? connection, IEnumerable<string> log) =>
        [.. connection is null ? [] : State(connection), "[=== Cluster Logs ===]", .. log.Select(line => OwnLine.Replace(line, Prefix))];

    private static IEnumerable<string> State(Connection connection) =>
    [
        .. Section("Cluster", "Name", [connection.Cluster.Name]),
        .. Section("Resources", "Name,Id,State,Group", Kinds.Resource.All(connection).Select(each => $"{each},{each.Id},{each.State},{each.OwnerGroup}")),
        .. Section("Groups", "Name,Id,State,Node", Kinds.Group.All(connection).Select(each => $"{each},{each.Id},{each.State},{each.OwnerNode}")),
        .. Section("Nodes", "Name,Id,State", Kinds.Node.All(connection).Select(each => $"{each},{each.Id},{each.State}")),
        .. Section("Networks", "Name,Id,State", Kinds.Network.All(connection).Select(each => $"{each},{each.Id},{each.State}")),
    ];

    private static IEnumerable<string> Section(string title, string columns, IEnumerable<string> rows) => [$"[=== {title} ===]", columns, .. rows, ""];

    // Formats the start of a log line as Windows does: process, thread, time and level. The thread ID is always 0, as the source log has
    // none.
    private static string Prefix(Match line)
    {
        var process = long.Parse(line.Groups["process"].Value, CultureInfo.InvariantCulture);
        var level = line.Groups["level"].Value switch { "INFO" => "INFO", "WARNING" => "WARN", "ERROR" or "CRITICAL" => "ERR", _ => "DBG" };
        return $"{process:x8}.00000000::{line.Groups["date"].Value.Replace('-', '/')}-{line.Groups["time"]} {level,-5} [CLUSAPI] ";
    }
}
