using System;
using System.Collections.Generic;
using System.Linq;
using System.Runtime.CompilerServices;
using System.Text;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// A read-only stand-in for RegistryKey on a simulated computer. It covers HKLM\Cluster, and the keys for the computer's name, Windows
/// version and cluster service.
/// </summary>
public sealed class ClusterRegistryKey
{
    internal const string Machine = "HKEY_LOCAL_MACHINE";
    private const string Hive = "Cluster";
    private const int FileNotFound = 2;

    private static readonly ConditionalWeakTable<object, Dictionary<string, ClusterRegistryKey?>> OpenedBy = new();

    private readonly SimulatedComputer? computer;
    private readonly string[] path; // the components of the key's path below HKLM

    private ClusterRegistryKey(SimulatedComputer? computer, string[] path) => (this.computer, this.path) = (computer, path);

    public string Name => string.Join(@"\", path.Prepend(Machine));

    public string[] Property => Values.Select(each => each.Name).ToArray();

    public int SubKeyCount => GetSubKeyNames().Length;

    public int ValueCount => GetValueNames().Length;

    /// <summary>The key's registry values. The default value is named "(default)", as in PowerShell.</summary>
    internal (string Name, object Value)[] Values => !IsInHive
        ? FactKeys().Where(each => each.Below.Length == 0).SelectMany(each => each.Key.Elements()).Select(each => (NameOf(each), ValueOf(each))).ToArray()
        : Read("values", ("list", true)).Select(each => (each.Member("name") is { Length: > 0 } name ? name : "(default)", Decode(each))).ToArray();

    private bool IsInHive => SimulatedComputer.Same(path.FirstOrDefault(), Hive);

    public string[] GetSubKeyNames() => IsInHive ? Read("subkeys", ("list", true)).Select(each => each.Member("name")!).ToArray()
        : FactKeys().SelectMany(each => each.Below.Take(1)).Union(path.Length == 0 && OpenSubKey(Hive) != null ? [Hive] : []).ToArray();

    public string[] GetValueNames() => !IsInHive ? Property : Read("values", ("list", true)).Select(each => each.Member("name")!).ToArray();

    public object? GetValue(string? name, object? defaultValue = null) => !IsInHive
        ? Array.Find(Values, each => SimulatedComputer.Same(each.Name, name)).Value ?? defaultValue
        : Read("values", ("value", name ?? string.Empty)).Select(Decode).FirstOrDefault() ?? defaultValue;

    public ClusterRegistryKey? OpenSubKey(string name)
    {
        var key = new ClusterRegistryKey(computer, [.. path, .. name.Split(['\\'], StringSplitOptions.RemoveEmptyEntries)]);
        if (computer is null || !key.IsInHive) return key.path.Length == 0 || key.FactKeys().Any() ? key : null;
        try
        {
            _ = key.Read("values", ("list", false));
            return key;
        }
        catch (ClusterCmdletException failure) when (failure.Code == FileNotFound)
        {
            return null;
        }
    }

    public override string ToString() => Name;

    /// <summary>
    /// Returns the key at a provider path, or null. Results are cached for one cmdlet call, because PowerShell asks for a path and its
    /// parents many times.
    /// </summary>
    internal static ClusterRegistryKey? Open(string providerPath)
    {
        var names = providerPath.Split(['\\', '/'], StringSplitOptions.RemoveEmptyEntries);
        if (names.FirstOrDefault()?.ToUpperInvariant() is var hive and not (Machine or "HKLM"))
        {
            // Record other hives as not simulated, but ignore paths without a hive, which PowerShell tries while expanding a wildcard.
            return hive?.StartsWith("HK", StringComparison.Ordinal) == true ? NotSimulated() : null;
        }

        var below = string.Join(@"\", names.Skip(1));
        var opened = Startup.RunningScript.Cmdlet is { MyInvocation.ExpectingInput: false } cmdlet ? OpenedBy.GetOrCreateValue(cmdlet) : [];
        if (opened.TryGetValue(below, out var key)) return key;

        // Do all reads below inside one ConnectAs call, so that the library opens the simulation's database only once.
        Library.Prepare();
        return opened[below] = TestInterface.ConnectAs(string.Empty, () =>
        {
            if (!opened.TryGetValue(string.Empty, out var root)) opened[string.Empty] = root = new(SimulatedComputer.Find(null), []);
            var isSimulated = SimulatedComputer.Same(names.ElementAtOrDefault(1), Hive) || SimulatedComputer.Same(names.Last(), ClusterService.Key);
            return root!.OpenSubKey(below) ?? (isSimulated ? null : NotSimulated());
        });
    }

    private static ClusterRegistryKey? NotSimulated()
    {
        if (!Startup.RunningScript.IsPester) Gaps.NoteMissing(@"registry keys outside HKLM:\Cluster");
        return null;
    }

    private static object Decode(XElement value)
    {
        const int text = 1, expandableText = 2, dword = 4, multiText = 7, qword = 11;
        var digits = value.Member("data")!;
        var data = Enumerable.Range(0, digits.Length / 2).Select(index => Convert.ToByte(digits.Substring(2 * index, 2), 16)).ToArray();
        string[] Strings() => Encoding.Unicode.GetString(data).Split('\0');
        return (uint)value.Element("type") switch
        {
            text => Strings()[0],
            expandableText => Environment.ExpandEnvironmentVariables(Strings()[0]),
            multiText => Strings().TakeWhile(each => each.Length > 0).ToArray(),
            dword when data.Length == sizeof(int) => BitConverter.ToInt32(data, 0),
            qword when data.Length == sizeof(long) => BitConverter.ToInt64(data, 0),
            _ => data,
        };
    }

    // Returns the name of a JSON member. The JSON reader stores a name that is not valid in XML in the attribute "item".
    private static string NameOf(XElement member) => member.Attribute("item")?.Value ?? member.Name.LocalName;

    private static object ValueOf(XElement member) => member.Attribute("type")?.Value == "number" ? (int)member : member.Value;

    /// <summary>
    /// Returns the simulated registry keys outside HKLM\Cluster that are at or below this key, each with its path relative to this key.
    /// </summary>
    private IEnumerable<(XElement Key, string[] Below)> FactKeys() =>
        from key in computer?.Facts("registry") ?? []
        let names = NameOf(key).Split('\\')
        where names.Take(path.Length).SequenceEqual(path, StringComparer.OrdinalIgnoreCase)
        select (key, names.Skip(path.Length).ToArray());

    private XElement[] Read(string list, (string, object?) argument) =>
        computer!.Send("computer registry", ("key", string.Join(@"\", path.Skip(1))), argument).Element(list)!.Elements().ToArray();
}
