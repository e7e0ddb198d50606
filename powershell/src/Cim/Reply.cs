using System;
using System.Collections.Generic;
using System.Linq;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>
/// The parsed reply of the native CIM library: the instances found, and the errors of single instances or of the whole request.
/// </summary>
internal sealed class Reply
{
    private readonly XElement json;
    private readonly Source source;
    private readonly Layout[] classes;

    internal Reply(XElement json, Source asked)
    {
        this.json = json;
        source = json.Member("cluster") is { Length: > 0 } cluster ? new Source(asked.ComputerName, cluster) : asked;
        classes = ItemsOf("classes").Select(each => new Layout(each.Elements().Select(word => word.Value).ToArray())).ToArray();
    }

    /// <summary>
    /// The instances in the reply. Each is a <see cref="Row"/>, or an <see cref="EmbeddedValues"/> if its class is not in the schema.
    /// </summary>
    internal IEnumerable<object> Instances => ItemsOf("instances").Select(InstanceOf);

    internal IEnumerable<CimException> Failures => ItemsOf("failures").Select(each =>
        new CimException((CimStatus)(int)each.Element("status"), each.Member("message")!, (uint)each.Element("code"), (uint)each.Element("hresult")));

    internal bool IsYes => Whole().Any();

    /// <summary>Returns the instances, or throws the first failure.</summary>
    internal IEnumerable<object> Whole() => Failures.FirstOrDefault() is { } failure ? throw failure : Instances;

    private IEnumerable<XElement> ItemsOf(string member) => json.Element(member).Elements();

    private object InstanceOf(XElement instance)
    {
        var parts = instance.Elements().ToArray();
        var layout = classes[(int)parts[0]];
        var values = parts[4].Elements().Select((value, index) => ValueOf(value, layout.Types[index])).ToArray();
        if (layout.Class is null) return new EmbeddedValues(layout.Name, layout.Members, values, parts[1].Value, parts[2].Value);
        // Members that the reply lacks stay null: the classes of older Windows releases have fewer members.
        var all = new object?[layout.Class.Members.Length];
        for (var index = 0; index < values.Length; ++index) all[layout.Places[index]] = values[index];
        return new Row(layout.Class, source, parts[1].Value, parts[2].Value, parts[3].Value, all);
    }

    private object? ValueOf(XElement value, string type) => value.FirstAttribute?.Value == "null" ? null : type switch
    {
        "string" => value.Value,
        "boolean" => (bool)value,
        "sint32" => (int)value,
        "sint64" => (long)value,
        "uint16" => (ushort)(uint)value,
        "uint32" => (uint)value,
        "uint64" => (ulong)value,
        "datetime" => Values.ReadTime(value.Value),
        "string[]" => value.Elements().Select(item => item.Value).ToArray(),
        "uint8[]" => value.Elements().Select(item => (byte)(uint)item).ToArray(),
        "uint16[]" => value.Elements().Select(item => (ushort)(uint)item).ToArray(),
        "uint32[]" => value.Elements().Select(item => (uint)item).ToArray(),
        "object[]" => value.Elements().Select(item => (Row)InstanceOf(item)).ToArray(),
        _ => InstanceOf(value),
    };

    /// <summary>The names, types and order of one CIM class's members, as a reply lists their values.</summary>
    private sealed class Layout
    {
        internal Layout(string[] words)
        {
            Name = words[0];
            Members = words.Where((_, index) => index % 2 == 1).ToArray();
            Types = words.Skip(1).Where((_, index) => index % 2 == 1).ToArray();
            Class = Array.Find(Schema.Classes, type => type.CimClassName == Name);
            Places = Class is null ? [] : Array.ConvertAll(Members, member => Class.Member(member).Index);
        }

        internal string Name { get; }

        internal string[] Members { get; }

        internal string[] Types { get; }

        internal CimClass? Class { get; }

        internal int[] Places { get; }
    }
}
