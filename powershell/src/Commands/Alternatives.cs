using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Deletes a resource that others depend on only as an alternative, as in "[A] or [B]". The API refuses that, but FailoverClusterDsc relies
/// on it. Deleting a sole provider remains an error, because Microsoft's behavior is unknown there.
/// </summary>
internal static class Alternatives
{
    internal const uint DependentResourceExists = 5001;

    /// <summary>
    /// Removes a resource from its dependents' "or" expressions, and deletes it. On failure, restores the expressions. Call this right
    /// after the API has refused the deletion, because it reads that call's error cause.
    /// </summary>
    internal static void Delete(Connection connection, ResourceHandle provider, string? reason)
    {
        var refusal = new Win32Failure(DependentResourceExists, Outcome.LastCause());
        var id = provider.AskText(Control.GetId);
        var dependents = ClusterResource.DependentsOf(connection, id).Select(name => Kinds.Resource.Find(connection, name)).OfType<ClusterResource>()
            .Select(each => (each.Key, Expression: GetClusterResourceDependencyCommand.Expression(connection, each, withIds: true))).ToList();
        if (dependents.Count == 0 || dependents.Exists(each => Without(each.Expression).Contains(id))) throw refusal;
        try
        {
            foreach (var (key, expression) in dependents) Set(key, Without(expression));
            Win32.Check(ClusApi.DeleteClusterResourceEx(provider, reason));
        }
        catch (Win32Failure)
        {
            foreach (var (key, expression) in dependents) Set(key, expression);
            throw;
        }

        string Without(string expression) => expression.Replace($" or [{id}]", "").Replace($"[{id}] or ", "");

        void Set(string key, string expression)
        {
            using var dependent = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, key));
            Win32.Check(ClusApi.SetClusterResourceDependencyExpression(dependent, expression));
        }
    }
}
