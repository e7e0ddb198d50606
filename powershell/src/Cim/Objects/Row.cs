using System;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>A snapshot of one CIM instance's path and property values. It holds no connection.</summary>
internal sealed class Row(CimClass type, Source source, string path, string server, string hint, object?[] values)
{
    internal CimClass Class => type;

    internal Source Source => source;

    /// <summary>The instance's relative WMI object path, without server and namespace.</summary>
    internal string Path => path;

    /// <summary>The name of the node that returned the instance.</summary>
    internal string Server => server;

    /// <summary>The property values, one for each member of the CIM class. A reference property is a Row that has only its keys.</summary>
    internal object?[] Values => values;

    /// <summary>Wraps the row as the object that a script receives, with the type names of a real CIM or WMI instance.</summary>
    internal PSObject Show(bool asWmi)
    {
        var shown = new PSObject(asWmi ? Class.AsWmi(this) : Class.AsCim(this));
        shown.TypeNames.Insert(0, asWmi ? Class.WmiTypeName : Class.CimTypeName);
        return shown;
    }

    internal Row ReadAgain(Source from) => (Row)from.Ask("get", [("path", path), ("hint", hint)]).Whole().Single();

    /// <summary>Returns the arguments of an ASSOCIATORS OF query for this instance.</summary>
    internal (string, object?)[] Associators(string? association, string? resultClass, bool keysOnly = false) =>
        [("path", path), ("hint", hint), ("association", association), ("resultClass", resultClass), ("keysOnly", keysOnly)];
}

/// <summary>
/// Named CIM values whose class is not in the schema: private properties, a method's output parameters, or a root\cimv2 instance.
/// </summary>
internal sealed class EmbeddedValues(string name, string[] members, object?[] values, string path, string server)
{
    internal string Name => name;

    internal string Path => path;

    internal string Server => server;

    internal PropertyValues Properties(bool asWmi) => new PropertyValues(
        members.Zip(values, (member, value) => new PropertyValue(member, value is Row row ? row.Show(asWmi) : Values.Show(value, asWmi)))
            .GroupBy(property => property.Name, StringComparer.OrdinalIgnoreCase).Select(alike => alike.Last()));

    /// <summary>
    /// Converts a method's output parameters to a PSObject. For WMI, adds system properties such as __CLASS, so that PowerShell prints a
    /// list, as on Windows. A table would hide later output.
    /// </summary>
    internal PSObject ShowAsResult(bool asWmi)
    {
        const string parameters = "__PARAMETERS";
        var (result, properties) = (new PSObject(), Properties(asWmi));
        PropertyValue[] system = !asWmi ? []
            : [new("__GENUS", 2), new("__CLASS", parameters), new("__DYNASTY", parameters), new("__PROPERTY_COUNT", properties.Count)];
        foreach (var each in system.Concat(properties)) result.Properties.Add(new PSNoteProperty(each.Name, each.Value));
        return result;
    }

    internal PSObject Show(bool asWmi)
    {
        var properties = Properties(asWmi);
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
                // Skip a property whose name PowerShell reserves, such as PSObject. It stays available in the Properties collection.
            }
        }

        return shown;
    }
}
