using System;
using System.Collections;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.Diagnostics.CodeAnalysis;
using System.Linq;
using System.Management.Automation;
using System.Threading;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>
/// Base class of the CIM instances that scripts receive. The build generates subclasses for each CIM class, whose properties call
/// <see cref="Value"/>.
/// </summary>
public abstract class Instance
{
    // Caches references and embedded objects by member index, so that they keep any members that a script adds to them.
    private Dictionary<int, object?>? made;
    private Row row;

    private protected Instance(Row row) => this.row = row;

    internal Row Row
    {
        get => row;
        private protected set => (row, made) = (value, null);
    }

    private protected PropertyValues All => new PropertyValues(row.Class.Members.Select(member => new PropertyValue(member.Name, Value(member.Index))));

    private protected object? Value(int index)
    {
        var value = row.Values[index];
        if (value is not (Cim.Row or EmbeddedValues)) return Values.Show(value, this is WmiObject);
        made ??= new Dictionary<int, object?>();
        return made.TryGetValue(index, out var shown) ? shown : made[index] = Values.Show(value, this is WmiObject);
    }
}

/// <summary>A CIM instance in the form that Get-CimInstance returns.</summary>
public abstract class CimObject : Instance
{
    private protected CimObject(Row row) : base(row)
    {
    }

    public string? PSComputerName => Row.Source.ComputerName;

    [Hidden]
    public CimClass CimClass => Row.Class;

    [Hidden]
    public PropertyValues CimInstanceProperties => All;

    [Hidden]
    public CimSystemProperties CimSystemProperties => new CimSystemProperties(Row);

    public override string ToString() =>
        $"{Row.Class.CimClassName} ({string.Join(", ", Row.Class.Keys.Select(key => $"{key.Name} = \"{Value(key.Index)}\""))})";
}

/// <summary>
/// A WMI instance in the form that Get-WmiObject returns. It prints as its object path. Each method call opens its own connection.
/// </summary>
[SuppressMessage("Naming", "CA1707", Justification = "The names are those of WMI.")]
public abstract class WmiObject : Instance
{
    private protected WmiObject(Row row) : base(row)
    {
    }

    public string __CLASS => Row.Class.CimClassName;

    public string __NAMESPACE => Row.Class.Namespace;

    public string __SERVER => Row.Server;

    public string __RELPATH => Row.Path;

    public string __PATH => $@"\\{__SERVER}\{__NAMESPACE}:{__RELPATH}";

    public string PSComputerName => __SERVER;

    [Hidden]
    public PropertyValues Properties => All;

    public override string ToString() => __PATH;

    public object? GetPropertyValue(string name) => Value(Row.Class.Member(name).Index);

    /// <summary>Refreshes the instance's properties from the cluster, as ManagementObject.Get does.</summary>
    public void Get() => Row = Row.ReadAgain(Row.Source);

    public PSObject[] GetRelated(string? relatedClass = null, string? relationshipClass = null) =>
        Row.Source.Ask("query", Row.Associators(relationshipClass, relatedClass)).Whole().Select(related => ((Row)related).Show(asWmi: true)).ToArray();

    private protected PSObject Call(string method, object?[] values)
    {
        var arguments = new Hashtable();
        foreach (var parameter in Row.Class.CimClassMethods.First(known => known.Name == method).Parameters.Where(parameter => parameter.IsIn))
        {
            arguments.Add(parameter.Name, values[arguments.Count]);
        }

        return Row.Source.Invoke(Row.Path, method, arguments, asWmi: true, CancellationToken.None);
    }
}

/// <summary>
/// The embedded object in a WMI instance's PrivateProperties. Each private property is added to this object as a PowerShell member.
/// </summary>
[SuppressMessage("Naming", "CA1707", Justification = "The names are those of WMI.")]
public sealed class EmbeddedObject
{
    internal EmbeddedObject(string name, PropertyValues properties)
    {
        __CLASS = name;
        Properties = properties;
    }

    [Hidden]
    public string __CLASS { get; }

    [Hidden]
    public PropertyValues Properties { get; }

    [Hidden]
    public PropertyValues CimInstanceProperties => Properties;

    public override string ToString() => __CLASS;
}

public sealed class CimSystemProperties
{
    private readonly Row row;

    internal CimSystemProperties(Row row) => this.row = row;

    public string ClassName => row.Class.CimClassName;

    public string Namespace => row.Class.Namespace.Replace('\\', '/');

    public string ServerName => row.Server;
}

public sealed class PropertyValue
{
    internal PropertyValue(string name, object? value)
    {
        Name = name;
        Value = value;
    }

    public string Name { get; }

    public object? Value { get; }

    public override string ToString() => $"{Name} = {Value}";
}

/// <summary>The properties of a CIM instance, accessible by position or by case-insensitive name.</summary>
public sealed class PropertyValues : KeyedCollection<string, PropertyValue>
{
    internal PropertyValues(IEnumerable<PropertyValue> values) : base(StringComparer.OrdinalIgnoreCase)
    {
        foreach (var value in values) Add(value);
    }

    protected override string GetKeyForItem(PropertyValue item) => item.Name;
}
