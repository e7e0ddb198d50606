using System;
using System.Globalization;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>Names an instance by its class and keys: \\HOST\root\MSCluster:MSCluster_Resource.Name="x".</summary>
internal sealed class ObjectPath
{
    internal ObjectPath(CimClass type, string[] keys, string? host = null)
    {
        Class = type;
        Keys = keys;
        Host = host;
    }

    internal CimClass Class { get; }

    /// <summary>The values, in the order of the keys of the class.</summary>
    internal string[] Keys { get; }

    internal string? Host { get; }

    /// <summary>The path without host and namespace.</summary>
    public override string ToString() => $"{Class.CimClassName}." + string.Join(",", Class.Keys.Select(
        key => $"{key.Name}=\"{Keys[key.Index].Replace(@"\", @"\\").Replace("\"", "\\\"")}\""));

    internal bool Is(ObjectPath other) => Class == other.Class && Keys.SequenceEqual(other.Keys, StringComparer.OrdinalIgnoreCase);

    internal static ObjectPath Parse(string text)
    {
        var scanner = new Scanner(text);
        var path = Parse(scanner);
        scanner.ExpectEnd("another key");
        return path;
    }

    internal static ObjectPath Parse(Scanner scanner)
    {
        var host = scanner.Before(':', unless: "=}") is string place ? HostOf(place) : null;
        var type = Schema.Class(scanner.Word("the class of a path"));
        var keys = new string[type.Keys.Length];
        if (keys.Length == 1 && scanner.Take("=")) return new ObjectPath(type, new[] { Value(scanner) }, host);
        scanner.Expect(".");
        do
        {
            var key = type.Member(scanner.Word("a key"));
            if (!key.IsKey || keys[key.Index] != null) throw WrongKeys(type);
            scanner.Expect("=");
            keys[key.Index] = key.IsReference ? Parse(Value(scanner)).ToString() : Value(scanner);
        }
        while (scanner.Take(","));
        return Array.Exists(keys, key => key is null) ? throw WrongKeys(type) : new ObjectPath(type, keys, host);
    }

    private static string Value(Scanner scanner) => Convert.ToString(scanner.Constant(), CultureInfo.InvariantCulture);

    private static CimException WrongKeys(CimClass type) =>
        CimException.InvalidQuery($"A path of {type.CimClassName} names each of its keys once: {string.Join<CimMember>(", ", type.Keys)}.");

    private static string? HostOf(string place)
    {
        var name = place.Replace('/', '\\');
        var parts = name.StartsWith(@"\\", StringComparison.Ordinal) ? name.Remove(0, 2).Split(new[] { '\\' }, 2) : new[] { null, name };
        return parts.Length == 2 && Schema.IsNamespace(parts[1], Schema.Namespace)
            ? parts[0]
            : throw CimException.InvalidQuery($"The path begins with '{place}', which is not in {Schema.Namespace}.");
    }
}
