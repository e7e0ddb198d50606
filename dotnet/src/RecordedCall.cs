using System;
using System.Collections.Generic;
using System.Linq;
using System.Xml.Linq;

namespace Clusapi.Testing;

/// <summary>A call of the API. A handle appears as the name of its object, and a state or control code as its constant.</summary>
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

    /// <summary>The name of the function.</summary>
    public string Function { get; }

    /// <summary>By the names of the parameters, such as hGroup.</summary>
    public IReadOnlyDictionary<string, string?> Arguments { get; }

    /// <summary>What it has stored through its pointers.</summary>
    public IReadOnlyDictionary<string, string?> Outputs { get; }

    /// <summary>What it has returned.</summary>
    public string? Result { get; }

    /// <summary>Its Win32 code, or 0.</summary>
    public int Error { get; }

    /// <summary>Why it has failed, if the library knows; otherwise empty.</summary>
    public string Cause { get; }

    /// <summary>The caller.</summary>
    public int ProcessId { get; }

    /// <summary>The computer on which the caller runs.</summary>
    public string Computer { get; }

    /// <summary>When it began, by the clock of the cluster.</summary>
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
