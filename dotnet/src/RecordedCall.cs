using System;
using System.Collections.Generic;
using System.Linq;
using System.Xml.Linq;

namespace Clusapi.Testing;

/// <summary>
/// A cluster API call that was recorded during a test. Handles appear as object names, and states and control codes as the names of their
/// constants.
/// </summary>
public sealed class RecordedCall
{
    internal RecordedCall(XElement json)
    {
        Function = json.Member("function")!;
        Arguments = MembersOf(json.Element("arguments"));
        Outputs = MembersOf(json.Element("outputs"));
        Result = TextOf(json.Element("result"));
        Error = unchecked((int)((long?)json.Element("error")?.Element("value") ?? 0));
        Cause = json.Member("cause") ?? "";
        ProcessId = (int)json.Element("process");
        Computer = json.Member("computer") ?? "";
        Time = (DateTimeOffset)json.Element("time");
    }

    /// <summary>The name of the API function that was called.</summary>
    public string Function { get; }

    /// <summary>The call's arguments, keyed by parameter name, such as hGroup.</summary>
    public IReadOnlyDictionary<string, string?> Arguments { get; }

    /// <summary>The values that the call stored in its output parameters, keyed by parameter name.</summary>
    public IReadOnlyDictionary<string, string?> Outputs { get; }

    /// <summary>The call's return value, as text.</summary>
    public string? Result { get; }

    /// <summary>The Win32 error code of the call, or 0 if it reported none.</summary>
    public int Error { get; }

    /// <summary>The library's explanation of why the call failed, or an empty string.</summary>
    public string Cause { get; }

    /// <summary>The ID of the process that made the call.</summary>
    public int ProcessId { get; }

    /// <summary>The name of the computer on which the caller runs.</summary>
    public string Computer { get; }

    /// <summary>The time at which the call began, by the cluster's simulated clock.</summary>
    public DateTimeOffset Time { get; }

    /// <inheritdoc/>
    public override string ToString() => $"{Function}({string.Join(", ", Arguments.Values.Select(each => each ?? "NULL"))}) = {Result}";

    private static Dictionary<string, string?> MembersOf(XElement? json) =>
        json?.Elements().ToDictionary(each => each.Name.LocalName, TextOf) ?? [];

    private static string? TextOf(XElement json) =>
        json.Attribute("type")?.Value == "null" ? null
        : json.HasElements ? json.Member("name") ?? json.Member("constant") ?? string.Join(", ", json.Elements().Select(TextOf))
        : json.Value;
}
