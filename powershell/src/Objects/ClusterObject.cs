using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;
using System.Runtime.CompilerServices;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// What cmdlets return: it prints as its name and equals it. Its properties follow the cluster, as <see cref="Freshness"/>
/// explains, and one that is set takes effect at once. Each class declares them in the order of Microsoft's.
/// </summary>
public abstract class ClusterObject
{
    private readonly Cluster? cluster;
    private Dictionary<string, Property>? properties;
    private Freshness freshness;

    private protected ClusterObject(Cluster? cluster, string name)
    {
        this.cluster = cluster;
        freshness = cluster?.freshness ?? Freshness.Now();
        Label = name;
    }

    /// <summary>The name, which every class shows as its property Name.</summary>
    internal string Label { get; private protected set; }

    /// <summary>What it is opened by: an id, which stays when the name changes, or a name where it never does.</summary>
    internal virtual string Key => Label;

    internal Cluster Home => cluster ?? (Cluster)this;

    public override string ToString() => Label;

    public override bool Equals(object? obj)
    {
        var other = obj is PSObject wrapped ? wrapped.BaseObject : obj;
        var name = other is ClusterObject same && same.GetType() == GetType() ? same.Label : other as string;
        return string.Equals(Label, name, StringComparison.OrdinalIgnoreCase);
    }

    public override int GetHashCode() => StringComparer.OrdinalIgnoreCase.GetHashCode(Label);

    /// <summary>Reads the object anew. Older scripts call it after they have set a property, which is stored by then.</summary>
    public virtual void Update() => properties = null;

    /// <summary>Opens it for control codes; the connection is one to its cluster.</summary>
    internal abstract IControlled Open(Connection connection);

    internal T Use<T>(Func<Connection, IControlled, T> use)
    {
        using var connection = Connection.Reopen(Home);
        using var target = Open(connection);
        return use(connection, target);
    }

    /// <summary>Reads the object again if the cluster has changed.</summary>
    internal void Follow()
    {
        // On Windows these are CIM instances, which are copies.
        if (this is ClusterGroupSet or ClusterAffinityRule or ClusterFaultDomain) return;
        freshness = freshness.Renew(Home, connection =>
        {
            using var target = Open(connection);
            ReadAgain(connection, target);
        });
    }

    /// <summary>Returns a field that <see cref="ReadAgain"/> keeps up to date.</summary>
    private protected T Current<T>(ref T field)
    {
        Follow();
        return field;
    }

    /// <summary>Reads what has been read before. The rest is still read at its first use.</summary>
    private protected virtual void ReadAgain(Connection connection, IControlled target)
    {
        if (properties != null) Keep(target.Ask(Control.GetCommonProperties), target.Ask(Control.GetFixedCommonProperties));
    }

    /// <summary>Takes properties that were read with a list.</summary>
    private protected void Keep(byte[] list, byte[] fixedList)
    {
        var read = new Dictionary<string, Property>(StringComparer.OrdinalIgnoreCase);
        PropertyList.Read(list, isReadOnly: false, read);
        PropertyList.Read(fixedList, isReadOnly: true, read);
        properties = read;
    }

    /// <summary>
    /// The names of the common properties of a kind, those that can be set and the others, as the library's lists want them. Any
    /// object that can be read tells them; null: there is none.
    /// </summary>
    private protected static (byte[] Names, byte[] FixedNames)? PropertyNames(Connection connection, Listed kind, Func<string, ObjectHandle> open)
    {
        var all = connection.List(kind);
        for (var index = 0; index < all.Count; ++index)
        {
            try
            {
                using var sample = Win32.Check(open(all[index].Id));
                return (Names(sample.Ask(Control.GetCommonProperties)), Names(sample.Ask(Control.GetFixedCommonProperties)));
            }
            catch (Win32Failure failure) when (index < all.Count - 1 || Win32.IsGone(failure.Code))
            {
                // The next one will do.
            }
        }

        return null;

        static byte[] Names(byte[] list)
        {
            var read = new Dictionary<string, Property>(StringComparer.OrdinalIgnoreCase);
            PropertyList.Read(list, isReadOnly: false, read);
            return Control.Bytes(string.Concat(read.Keys.Select(name => name + "\0")));
        }
    }

    private protected uint Number([CallerMemberName] string name = "") => Get<uint>(name);

    private protected ulong LargeNumber([CallerMemberName] string name = "") => Get<ulong>(name);

    private protected string Text([CallerMemberName] string name = "") => Get<string>(name) ?? string.Empty;

    private protected StringCollection Texts([CallerMemberName] string name = "") => Get<StringCollection>(name) ?? new StringCollection();

    private protected byte[] Data([CallerMemberName] string name = "") => Get<byte[]>(name) ?? Array.Empty<byte>();

    /// <summary>A common property; the default of its type where the cluster does not know it.</summary>
    private protected T? Get<T>(string name)
    {
        if (properties is null)
        {
            Use((_, target) =>
            {
                Keep(target.Ask(Control.GetCommonProperties), target.Ask(Control.GetFixedCommonProperties));
                return true;
            });
        }
        else
        {
            Follow();
        }

        return properties!.TryGetValue(name, out var property) ? LanguagePrimitives.ConvertTo<T>(property.Value) : default;
    }

    /// <summary>Sets a common property in the cluster.</summary>
    private protected void Set(object? value, [CallerMemberName] string name = "")
    {
        Change($"The property '{name}' of '{Label}' cannot be set.", (_, target) =>
        {
            var format = properties != null && properties.TryGetValue(name, out var known) ? known.Format : PropertyList.FormatOf(value);
            return target.Tell(Control.SetCommonProperties, PropertyList.Write(new[] { (name, format, value) }));
        });
        Update();
    }

    /// <summary>Sets several common properties, all or none. Those without a value stay as they are.</summary>
    internal void Store(Connection connection, params (string Name, object? Value)[] values)
    {
        var given = values.Where(item => item.Value != null).Select(item => (item.Name, PropertyList.FormatOf(item.Value), item.Value)).ToList();
        if (given.Count == 0) return;
        using var target = Open(connection);
        Win32.Check(target.Tell(Control.SetCommonProperties, PropertyList.Write(given)));
        properties = null;
    }

    /// <summary>Gives it another name by one of the library's functions.</summary>
    private protected void Rename(string name, Func<IControlled, uint> rename)
    {
        Change($"'{Label}' cannot be renamed to '{name}'.", (_, target) => rename(target));
        Label = name;
    }

    // An assignment shows the message alone, so the cause belongs to it.
    private protected void Change(string failure, Func<Connection, IControlled, uint> change)
    {
        uint code;
        try
        {
            code = Use(change);
        }
        catch (Win32Failure refused)
        {
            code = refused.Code;
        }

        if (code != Win32.Success && code != Win32.PropertiesStored)
        {
            throw new ClusterCmdletException(null, ErrorCategory.InvalidOperation, $"{failure} {Win32.Describe(code)}", code);
        }
    }
}
