using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Makes the parts of roles.</summary>
internal static class Parts
{
    private const uint LooksAliveMilliseconds = 5000;
    private const uint IsAliveMilliseconds = 60000;

    /// <summary>Makes a role and has it filled. If that fails, nothing is left of it.</summary>
    internal static ClusterGroup CreateRole(Connection connection, string name, GroupType type, Action<ClusterGroup> fill)
    {
        var group = AddClusterGroupCommand.Create(connection, name, type);
        using var handle = Win32.Check(ClusApi.OpenClusterGroup(connection.Handle, group.Key));
        try
        {
            fill(group);
        }
        catch (Exception failure) when (failure is Win32Failure or ClusterCmdletException)
        {
            _ = ClusApi.DestroyClusterGroupEx(handle, null);
            throw;
        }

        return group;
    }

    /// <summary>Makes a resource with its parameters, under this name or one like it. Returns its id.</summary>
    internal static string Create(Connection connection, ClusterGroup group, string type, string name, params (string Name, string Value)[] parameters)
    {
        var resource = AddClusterResourceCommand.Create(connection, group.Key, FreeName(connection, name), type);
        using var handle = resource.Open(connection);
        var known = PrivateProperties.Read(handle);
        PrivateProperties.Write(handle, parameters
            .Select(item => (item.Name, known.TryGetValue(item.Name, out var property) ? property.Format : ClusterParameterType.String, (object?)item.Value))
            .ToList());
        return resource.Key;
    }

    /// <summary>Lets a resource need all or one of the providers: <paramref name="word"/> is "and" or "or".</summary>
    internal static void Depend(Connection connection, string id, string word, params string[] providers)
    {
        using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, id));
        Win32.Check(ClusApi.SetClusterResourceDependencyExpression(handle, string.Join($" {word} ", providers.Select(provider => $"[{provider}]"))));
    }

    internal static uint CreateType(Connection connection, string name, string dll, string? displayName = null) =>
        ClusApi.CreateClusterResourceType(connection.Handle, name, displayName ?? name, dll, LooksAliveMilliseconds, IsAliveMilliseconds);

    internal static void EnsureType(Connection connection, string name, string dll)
    {
        var status = CreateType(connection, name, dll);
        if (status != Win32.AlreadyExists) Win32.Check(status);
    }

    /// <summary>The wanted name of a resource, or that with a number. <paramref name="own"/> counts as free.</summary>
    internal static string FreeName(Connection connection, string wanted, string? own = null)
    {
        var taken = new HashSet<string>(connection.List(Listed.Resources).Select(resource => resource.Name), StringComparer.OrdinalIgnoreCase);
        if (own != null) taken.Remove(own);
        return Enumerable.Range(1, int.MaxValue).Select(number => number == 1 ? wanted : $"{wanted} ({number})").First(name => !taken.Contains(name));
    }
}
