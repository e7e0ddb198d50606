using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>The definitions of the WMI classes, generated from management/cim/classes.tsv. All names are case-insensitive.</summary>
internal static partial class Schema
{
    internal const string Namespace = @"root\MSCluster";
    internal const string Root = "root";

    /// <summary>The WMI class that lists the namespaces under "root". Scripts query it to check whether root\MSCluster exists.</summary>
    internal const string Namespaces = "__NAMESPACE";

    internal static readonly CimClass[] Classes = Describe();

    internal static bool Same(string? left, string? right) => string.Equals(left, right, StringComparison.OrdinalIgnoreCase);

    internal static bool IsNamespace(string? given, string name) => Same(given?.Replace('/', '\\').Trim('\\'), name);
}

public sealed class CimClass
{
    internal const string InstanceType = "Microsoft.Management.Infrastructure.CimInstance";

    internal CimClass(string name, Func<Row, Instance> asCim, Func<Row, Instance> asWmi, CimMember[] members, CimMethod[] methods)
    {
        CimClassName = name;
        AsCim = asCim;
        AsWmi = asWmi;
        Members = members;
        Keys = members.Where(member => member.IsKey).ToArray();
        CimClassMethods = methods;
        CimTypeName = $"{InstanceType}#{Namespace.Replace('\\', '/')}/{name}";
        WmiTypeName = $@"System.Management.ManagementObject#{Namespace}\{name}";
        for (var index = 0; index < members.Length; ++index) members[index].Index = index;
    }

    public string CimClassName { get; }

    public IReadOnlyList<CimMember> CimClassProperties => Members;

    public IReadOnlyList<CimMethod> CimClassMethods { get; }

    internal string Namespace => CimClassName == Schema.Namespaces ? Schema.Root : Schema.Namespace;

    /// <summary>The properties of the CIM class, with the key properties first.</summary>
    internal CimMember[] Members { get; }

    internal CimMember[] Keys { get; }

    internal string CimTypeName { get; }

    internal string WmiTypeName { get; }

    internal Func<Row, Instance> AsCim { get; }

    internal Func<Row, Instance> AsWmi { get; }

    public override string ToString() => $"{Namespace.Replace('\\', '/')}:{CimClassName}";

    internal CimMember Member(string name) => Array.Find(Members, member => Schema.Same(member.Name, name))
        ?? throw CimException.InvalidQuery($"The class {CimClassName} has no member '{name}'. Get-Member lists those of an instance.");
}

public sealed class CimMember
{
    internal CimMember(string name, string type, bool isKey)
    {
        Name = name;
        CimType = type;
        IsKey = isKey;
    }

    public string Name { get; }

    /// <summary>The property's CIM type. For a reference, this is the name of the referenced class.</summary>
    public string CimType { get; }

    public bool IsKey { get; }

    /// <summary>The position of this property in <see cref="CimClass.Members"/>.</summary>
    internal int Index { get; set; }

    public override string ToString() => Name;
}

public sealed class CimMethod
{
    internal CimMethod(string name, bool isStatic, CimParameter[] parameters)
    {
        Name = name;
        IsStatic = isStatic;
        Parameters = parameters;
    }

    public string Name { get; }

    public bool IsStatic { get; }

    public IReadOnlyList<CimParameter> Parameters { get; }

    public override string ToString() => Name;
}

public sealed class CimParameter
{
    internal CimParameter(string name, string type, bool isIn, bool isOut)
    {
        Name = name;
        CimType = type;
        IsIn = isIn;
        IsOut = isOut;
    }

    public string Name { get; }

    public string CimType { get; }

    public bool IsIn { get; }

    public bool IsOut { get; }

    public override string ToString() => Name;
}
