using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.Linq;
using System.Text;
using System.Text.RegularExpressions;
using System.Threading;
using System.Xml;
using System.Xml.Linq;

namespace Clusapi.Common;

/// <summary>
/// Runs the clusctl program to completion, and holds its exit code and output. Shared by TestCluster and the PowerShell module.
/// </summary>
internal sealed class ClusctlRun
{
    private readonly List<XElement> messages;

    internal ClusctlRun(string program, IEnumerable<string> arguments, bool bypassesFaults = false)
    {
        using var process = Process.Start(new ProcessStartInfo(program, string.Join(" ", arguments.Select(Quote)))
        {
            UseShellExecute = false,
            CreateNoWindow = true,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
            // Do not pass CLUSAPI_LOG and CLUSAPI_TRACE on to clusctl: the user has set them for the code under test.
            Environment =
            {
                ["CLUSAPI_LOG"] = "", ["CLUSAPI_TRACE"] = "", ["CLUSCTL_MESSAGES"] = "json",
                ["CLUSCTL_BYPASS_FAULTS"] = bypassesFaults ? "1" : Environment.GetEnvironmentVariable("CLUSCTL_BYPASS_FAULTS") ?? "",
            },
        });
        process.StandardInput.Close();
        var error = "";
        // Read standard error on a dedicated thread, because waiting tests may occupy the whole thread pool.
        var reader = new Thread(() => error = process.StandardError.ReadToEnd());
        reader.Start();
        Output = process.StandardOutput.ReadToEnd();
        reader.Join();
        messages = error.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries).Select(Read).ToList();
        process.WaitForExit();
        ExitCode = process.ExitCode;
    }

    internal int ExitCode { get; }

    internal string Output { get; }

    /// <summary>All messages that clusctl wrote to standard error, as readable text.</summary>
    internal string Error => string.Join("\n", messages.Select(each => each.Member("text") + (each.Member("hint") is { } hint ? "\nHint: " + hint : "")));

    /// <summary>
    /// The text that explains why clusctl failed. Without an error message, it includes standard output, where "clusctl health" reports.
    /// </summary>
    internal string Failure => messages.Exists(each => each.Member("level") == "error") ? Error : $"{Error}\n{Output}".Trim();

    /// <summary>The last Win32 error code that clusctl reported, or 0 if it reported none.</summary>
    internal uint Code => messages.Select(each => uint.TryParse(each.Member("code"), out var code) ? code : 0).LastOrDefault(code => code != 0);

    internal IEnumerable<(string Text, string? Topic)> Warnings =>
        messages.Where(each => each.Member("level") == "warning").Select(each => (each.Member("text")!, each.Member("topic")));

    /// <summary>
    /// The informational lines on standard error, which are neither errors nor warnings, such as what "clusctl export" omitted.
    /// </summary>
    internal IEnumerable<string> Notes => messages.Where(each => each.Member("level") is null).Select(each => each.Member("text")!);

    private static XElement Read(string line)
    {
        try
        {
            if (line[0] == '{' && Json.Read(line) is var message && message.Member("text") != null) return message;
        }
        catch (Exception error) when (error is XmlException or FormatException)
        {
            // Treat a line that is not JSON as plain text. It comes from another program, such as a child of "clusctl run".
        }

        return new XElement("root", new XElement("text", line));
    }

    // Quotes a command-line argument by Windows' rules: backslashes are doubled only before a quote, including the closing one.
    private static string Quote(string argument) =>
        '"' + Regex.Replace(argument, @"\\+(?=""|\z)", "$0$0").Replace("\"", "\\\"") + '"';
}
