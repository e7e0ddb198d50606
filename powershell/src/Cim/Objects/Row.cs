using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>Where instances come from: the cluster, the computer as the script has named it, and the node that has answered.</summary>
internal sealed class Source
{
    internal Source(string? cluster, string? computerName, string node)
    {
        Cluster = cluster;
        ComputerName = computerName;
        Node = node;
    }

    internal string? Cluster { get; }

    internal string? ComputerName { get; }

    internal string Node { get; }
}

/// <summary>An instance as it was read. It needs no connection.</summary>
internal sealed class Row
{
    internal Row(CimClass type, Source source, string hint, object?[] values)
    {
        Class = type;
        Source = source;
        Hint = hint;
        Values = values;
    }

    internal CimClass Class { get; }

    internal Source Source { get; }

    /// <summary>The <see cref="Subject.Name"/> that it was read from.</summary>
    internal string Hint { get; }

    /// <summary>One for each member of the class. A reference is a row with keys only.</summary>
    internal object?[] Values { get; }

    internal ObjectPath Path => new ObjectPath(Class, Class.Keys.Select(key => Text(Values[key.Index])).ToArray());

    /// <summary>Makes the object for a script, with the type names that the real one has.</summary>
    internal PSObject Show(bool asWmi)
    {
        var shown = new PSObject(asWmi ? Class.AsWmi(this) : Class.AsCim(this));
        shown.TypeNames.Insert(0, asWmi ? Class.WmiTypeName : Class.CimTypeName);
        return shown;
    }

    internal Row ReadAgain(Scope scope)
    {
        using var subject = Subjects.One(scope, Path, Hint);
        return subject.Snapshot(Class.Members);
    }

    private static string Text(object? key) => key is Row reference ? reference.Path.ToString() : (string)key!;
}

/// <summary>The private properties of an instance. Few scripts look at them, so their lists are decoded only then.</summary>
internal sealed class PrivateValues
{
    private readonly string kind;
    private readonly byte[]? list;
    private readonly byte[]? fixedList;

    internal PrivateValues(string kind, byte[]? list, byte[]? fixedList)
    {
        this.kind = kind;
        this.list = list;
        this.fixedList = fixedList;
    }

    internal object? Find(string name) => Decode().TryGetValue(name, out var property) ? property.Value : null;

    internal PSObject Show(bool asWmi)
    {
        var name = $"MSCluster_Property_{kind}";
        var properties = new PropertyValues(Decode().Select(
            property => new PropertyValue(property.Key, Values.Show(Values.Plain(property.Value.Value), asWmi))));
        var shown = new PSObject(new EmbeddedObject(name, properties));
        shown.TypeNames.Insert(0, asWmi ? $"System.Management.ManagementBaseObject#\\{name}" : $"{CimClass.InstanceType}#{name}");
        foreach (var property in properties)
        {
            try
            {
                shown.Properties.Add(new PSNoteProperty(property.Name, property.Value));
            }
            catch (Exception refused) when (refused is ExtendedTypeSystemException or PSArgumentException)
            {
                // PowerShell keeps some names, such as PSObject, for itself. The collection still has the property.
            }
        }

        return shown;
    }

    private Dictionary<string, Property> Decode()
    {
        var properties = new Dictionary<string, Property>(StringComparer.OrdinalIgnoreCase);
        PropertyList.Read(list ?? [], isReadOnly: false, properties);
        PropertyList.Read(fixedList ?? [], isReadOnly: true, properties);
        return properties;
    }
}
