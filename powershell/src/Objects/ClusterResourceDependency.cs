namespace Microsoft.FailoverClusters.PowerShell;

public sealed class ClusterResourceDependency
{
    internal ClusterResourceDependency(ClusterResource resource, string expression)
    {
        Resource = resource;
        DependencyExpression = expression;
    }

    public ClusterResource Resource { get; }

    /// <summary>The resource's dependencies, as names or IDs in square brackets, such as "[A] or [B]". Empty if it has none.</summary>
    public string DependencyExpression { get; }

    public override string ToString() => DependencyExpression;
}
