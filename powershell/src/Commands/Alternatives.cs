using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Deletes a provider that is one of several alternatives, as in "[A] or [B]". The API refuses every provider, but
/// FailoverClusterDsc removes such an address first, and rewrites the expression afterwards. No source shows what Microsoft's
/// cmdlet does with an only provider, so that remains an error.
/// </summary>
internal static class Alternatives
{
    internal const uint DependentResourceExists = 5001;

    /// <summary>Call it right after the API has refused. If it fails, it restores the expressions.</summary>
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
