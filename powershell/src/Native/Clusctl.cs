using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The program beside the library. It reads and writes cluster files.</summary>
internal static class Clusctl
{
    /// <summary>Runs a command with its options, and returns its output. Fails with what the program says.</summary>
    internal static string Call(string? cluster, IEnumerable<string> command, IEnumerable<string>? words = null, Action<string>? warn = null)
    {
        var path = Path.Combine(Library.Folder, Library.OnWindows ? "clusctl.exe" : "clusctl");
        if (!File.Exists(path)) throw new ClusterCmdletException(null, ErrorCategory.NotInstalled, $"The module's program is missing: {path}");
        var line = (cluster is null ? Array.Empty<string>() : new[] { "--cluster", cluster })
            .Concat(command).Append("--").Concat(words ?? Array.Empty<string>());
        using var process = Process.Start(new ProcessStartInfo(path, string.Join(" ", line.Select(Quote)))
        {
            UseShellExecute = false,
            CreateNoWindow = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
        });
        var output = process.StandardOutput.ReadToEndAsync();
        var error = process.StandardError.ReadToEnd().Trim();
        process.WaitForExit();
        output.Wait();
        if (process.ExitCode != 0) throw new ClusterCmdletException(null, ErrorCategory.InvalidOperation, error, CodeIn(error));
        if (error.Length > 0) warn?.Invoke(error);
        return output.Result;
    }

    // The message of a failed call begins: clusctl: ERROR_GROUP_NOT_FOUND (5013)
    private static uint CodeIn(string message) => Regex.Match(message, @"^clusctl: \w+ \(([0-9]{1,9})\)", RegexOptions.Multiline) is { Success: true } match
        ? uint.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture)
        : 0;

    /// <summary>A word of a command line, as Windows and .NET take it apart again: backslashes count before quotes only.</summary>
    private static string Quote(string word)
    {
        var quoted = new StringBuilder("\"");
        var backslashes = 0;
        foreach (var character in word)
        {
            if (character == '"') quoted.Append('\\', backslashes + 1);
            backslashes = character == '\\' ? backslashes + 1 : 0;
            quoted.Append(character);
        }

        return quoted.Append('\\', backslashes).Append('"').ToString();
    }
}
