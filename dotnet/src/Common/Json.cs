using System;
using System.Collections;
using System.Globalization;
using System.Linq;
using System.Runtime.Serialization.Json;
using System.Text;
using System.Xml;
using System.Xml.Linq;

namespace Clusapi.Common;

/// <summary>Reads and writes JSON using only the classes of .NET Standard.</summary>
internal static class Json
{
    /// <summary>Parses JSON into an XML tree, with one child element for each object member or array item.</summary>
    internal static XElement Read(string text)
    {
        using var reader = JsonReaderWriterFactory.CreateJsonReader(Encoding.UTF8.GetBytes(text), XmlDictionaryReaderQuotas.Max);
        return XElement.Load(reader);
    }

    /// <summary>Returns the text of a member of a parsed JSON object, or null if the member is null or missing.</summary>
    internal static string? Member(this XElement json, string name) =>
        json.Element(name) is { } member && member.Attribute("type")?.Value != "null" ? member.Value : null;

    /// <summary>
    /// Serializes null, a Boolean, a number, a value that is written as text, or a sequence, dictionary or custom object of these, as JSON.
    /// Throws for any other value.
    /// </summary>
    internal static string Write(object? value) => value switch
    {
        null => "null",
        bool flag => flag ? "true" : "false",
        string text => "\"" + string.Concat(text.Select(Escape)) + "\"",
        char or Enum or Guid or Uri or Version or System.Net.IPAddress => Write(value.ToString()),
        System.IO.FileSystemInfo file => Write(file.FullName),
        sbyte or byte or short or ushort or int or uint or long or ulong or decimal or (> float.MinValue and < float.MaxValue)
            or (> double.MinValue and < double.MaxValue) => Convert.ToString(value, CultureInfo.InvariantCulture),
#if POWERSHELL
        System.Management.Automation.SwitchParameter flag => Write(flag.IsPresent),
        System.Management.Automation.PSObject { BaseObject: System.Management.Automation.PSCustomObject } custom =>
            WriteObject(custom.Properties.Select(each => (each.Name, (object?)each.Value)).ToArray()),
        System.Management.Automation.PSObject wrapped => Write(wrapped.BaseObject),
#endif
        IDictionary members => WriteObject(members.Keys.Cast<object>().Select(key => (key.ToString(), (object?)members[key])).ToArray()),
        IEnumerable items => "[" + string.Join(",", items.Cast<object?>().Select(Write)) + "]",
        _ => throw new ArgumentException($"The value \"{value}\" of type {value.GetType()} has no JSON form. Give a string, a number or a dictionary."),
    };

    /// <summary>Serializes name-value pairs as a JSON object.</summary>
    internal static string WriteObject(params (string Name, object? Value)[] members) =>
        "{" + string.Join(",", members.Select(each => Write(each.Name) + ":" + Write(each.Value))) + "}";

    /// <summary>
    /// Serializes a request's arguments as a JSON object. Omits null values.
    /// </summary>
    internal static string WriteArguments((string Name, object? Value)[] members) => WriteObject(Array.FindAll(members, each => each.Value != null));

    /// <summary>Returns the text of a JSON object, given either a dictionary or JSON text. Throws for any other value.</summary>
    internal static string ObjectText(object value) => (value as string ?? Write(value)).Trim() is var text && text.StartsWith("{", StringComparison.Ordinal)
        ? text
        : throw new ArgumentException("Give a dictionary, or the text of a JSON object.");

    private static string Escape(char character) =>
        character is < ' ' or '"' or '\\' ? "\\u" + ((int)character).ToString("x4", CultureInfo.InvariantCulture) : character.ToString();
}
