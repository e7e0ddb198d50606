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

/// <summary>A finished run of clusctl. The test class and the PowerShell module both compile this file.</summary>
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
            // The log and the trace are meant for the code under test.
            Environment =
            {
                ["CLUSAPI_LOG"] = "", ["CLUSAPI_TRACE"] = "", ["CLUSCTL_MESSAGES"] = "json",
                ["CLUSCTL_BYPASS_FAULTS"] = bypassesFaults ? "1" : Environment.GetEnvironmentVariable("CLUSCTL_BYPASS_FAULTS") ?? "",
            },
        });
        process.StandardInput.Close();
        var error = "";
        var reader = new Thread(() => error = process.StandardError.ReadToEnd()); // Waiting tests may occupy the whole thread pool.
        reader.Start();
        Output = process.StandardOutput.ReadToEnd();
        reader.Join();
        messages = error.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries).Select(Read).ToList();
        process.WaitForExit();
        ExitCode = process.ExitCode;
    }

    internal int ExitCode { get; }

    internal string Output { get; }

    /// <summary>All that it has written to standard error, for people.</summary>
    internal string Error => string.Join("\n", messages.Select(each => each.Member("text") + (each.Member("hint") is { } hint ? "\nHint: " + hint : "")));

    /// <summary>Why it failed. A command such as "health" says that only in its output.</summary>
    internal string Failure => messages.Exists(each => each.Member("level") == "error") ? Error : $"{Error}\n{Output}".Trim();

    /// <summary>The Win32 code of the call that has failed; 0 if there is none.</summary>
    internal uint Code => messages.Select(each => uint.TryParse(each.Member("code"), out var code) ? code : 0).LastOrDefault(code => code != 0);

    internal IEnumerable<(string Text, string? Topic)> Warnings =>
        messages.Where(each => each.Member("level") == "warning").Select(each => (each.Member("text")!, each.Member("topic")));

    /// <summary>The lines that are neither an error nor a warning, such as what "export" omits.</summary>
    internal IEnumerable<string> Notes => messages.Where(each => each.Member("level") is null).Select(each => each.Member("text")!);

    private static XElement Read(string line)
    {
        try
        {
            if (line[0] == '{' && Json.Read(line) is var message && message.Member("text") != null) return message;
        }
        catch (Exception error) when (error is XmlException or FormatException)
        {
            // The line is from another program, such as the command of "run".
        }

        return new XElement("root", new XElement("text", line));
    }

    // Backslashes are special only before a quote, including the closing one.
    private static string Quote(string argument) =>
        '"' + Regex.Replace(argument, @"\\+(?=""|\z)", "$0$0").Replace("\"", "\\\"") + '"';
}
