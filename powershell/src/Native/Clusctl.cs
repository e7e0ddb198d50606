using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.Globalization;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Runtime.Serialization.Json;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The program beside the library. It does what no function of the library does: faults, files, and stopped clusters.</summary>
internal static class Clusctl
{
    /// <summary>Runs a command of two words for a cluster; the other words are no options.</summary>
    internal static void Run(string? cluster, params string[] command) => Call(Resolve(cluster), command.Take(2), command.Skip(2));

    /// <summary>Returns what to give as --cluster. Null leaves the choice to the program, which does not read COMPUTERNAME.</summary>
    internal static string? Resolve(string? cluster) =>
        !Computer.IsMeantBy(cluster) ? cluster : Computer.ChosenName is { } own && Computer.IsNode(own) ? own : null;

    /// <summary>Runs a command with its options, and returns its output. Fails with what the program says, unless that is harmless.</summary>
    internal static string Call(
        string? cluster, IEnumerable<string> command, IEnumerable<string>? words = null, Action<string>? warn = null, uint? harmless = null)
    {
        var path = Path.Combine(Library.Folder, Library.OnWindows ? "clusctl.exe" : "clusctl");
        if (!File.Exists(path)) throw new ClusterCmdletException(null, ErrorCategory.NotInstalled, $"The module lacks its program: {path}");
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
        var code = CodeIn(error);
        if (process.ExitCode != 0 && code != harmless) throw new ClusterCmdletException(null, ErrorCategory.InvalidOperation, error, code);
        if (error.Length > 0) warn?.Invoke(error);
        return output.Result;
    }

    /// <summary>Reads JSON as .NET Standard can: a member is an element of its name, and an array has an element for each item.</summary>
    internal static XElement Json(string text)
    {
        using var reader = JsonReaderWriterFactory.CreateJsonReader(Encoding.UTF8.GetBytes(text), XmlDictionaryReaderQuotas.Max);
        return XElement.Load(reader);
    }

    /// <summary>The text of a member of such JSON; null if it is null or missing.</summary>
    internal static string? Member(this XElement json, string name) =>
        json.Element(name) is { } member && member.Attribute("type")?.Value != "null" ? member.Value : null;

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
