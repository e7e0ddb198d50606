using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// A private property of a cluster object. Scripts can construct these objects, to pass several values to Set-ClusterParameter at once.
/// </summary>
public sealed class ClusterParameter
{
    public ClusterParameter(object? clusterObject, string name, object? value)
        : this(clusterObject, name, value, isReadOnly: false, ClusterParameterType.Unknown)
    {
    }

    public ClusterParameter(object? clusterObject, string name, object? value, ClusterParameterType parameterType)
        : this(clusterObject, name, value, isReadOnly: false, parameterType)
    {
    }

    public ClusterParameter(object? clusterObject, string name, object? value, bool isReadOnly, ClusterParameterType parameterType)
    {
        ClusterObject = clusterObject is PSObject wrapped ? wrapped.BaseObject : clusterObject;
        Name = name;
        Value = value is PSObject wrappedValue ? wrappedValue.BaseObject : value;
        IsReadOnly = isReadOnly;
        ParameterType = parameterType;
    }

    public object? ClusterObject { get; }

    public string Name { get; }

    public bool IsReadOnly { get; }

    public ClusterParameterType ParameterType { get; }

    public object? Value { get; set; }

    public override string ToString() => Name;
}
