using System;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>A virtual machine is a resource with the machine's id as a parameter. Nothing runs in it.</summary>
internal static class VirtualMachine
{
    internal const string ResourceType = "Virtual Machine";
    internal const string ConfigurationType = "Virtual Machine Configuration";
    internal const string IdParameter = "VmId";

    /// <summary>The resource of the machine with this id. All zeros stand for none, and give null.</summary>
    internal static ClusterResource? Find(Connection connection, Guid id) => id == Guid.Empty
        ? null
        : TryFind(connection, id) ?? throw Errors.Argument($"No virtual machine with the id '{id}' was found.");

    internal static ClusterResource? TryFind(Connection connection, Guid id) => Kinds.Resource.All(connection)
        .Where(resource => resource.ResourceType.Equals(ResourceType))
        .FirstOrDefault(resource => Guid.TryParse(connection.ReadOne(resource.Name, () => IdOf(connection, resource)), out var own) && own == id);

    private static string? IdOf(Connection connection, ClusterResource resource)
    {
        using var handle = resource.Open(connection);
        return PrivateProperties.Read(handle).TryGetValue(IdParameter, out var id) ? id.Value as string : null;
    }

    /// <summary>Returns why the last move of a role has failed; null unless that was a live migration that did.</summary>
    internal static Win32Failure? MigrationFailure(Connection connection, ClusterGroup role)
    {
        foreach (var machine in role.Resources(connection).Where(resource => resource.ResourceType.Equals(ResourceType)))
        {
            using var handle = machine.Open(connection);
            if (PrivateProperties.Read(handle).TryGetValue("MigrationFailureReason", out var reason) && reason.Value is uint code and not 0u)
            {
                return new Win32Failure(code, $"The live migration of '{machine.Name}' failed.");
            }
        }

        return null;
    }
}
