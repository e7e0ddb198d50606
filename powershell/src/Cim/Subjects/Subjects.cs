using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>Finds the instances of each class.</summary>
internal static class Subjects
{
    internal static IEnumerable<Subject> All(Scope scope, CimClass type) => type.CimClassName switch
    {
        "MSCluster_Cluster" => new[] { new ClusterSubject(scope) },
        "MSCluster_Node" => List(scope, Listed.Nodes, (_, name) => new NodeSubject(scope, name)),
        "MSCluster_ResourceGroup" => List(scope, Listed.Groups, (id, name) => new GroupSubject(scope, name, id)),
        "MSCluster_Resource" => List(scope, Listed.Resources, (id, name) => new ResourceSubject(scope, name, id)),
        "MSCluster_ResourceType" => List(scope, Listed.ResourceTypes, (_, name) => new TypeSubject(scope, name)),
        "MSCluster_Network" => List(scope, Listed.Networks, (id, name) => new NetworkSubject(scope, name, id)),
        "MSCluster_NetworkInterface" => List(scope, Listed.NetworkInterfaces, (id, name) => new InterfaceSubject(scope, name, id)),
        "MSCluster_Disk" or "MSCluster_DiskPartition" =>
            OnResources(scope, type, new TypeSubject(scope, AddClusterDiskCommand.ResourceType).Resources()),
        "MSCluster_ClusterSharedVolume" =>
            OnResources(scope, type, List(scope, Listed.SharedVolumes, (id, name) => new ResourceSubject(scope, name, id))),
        "MSCluster_AvailableDisk" =>
            GetClusterAvailableDiskCommand.Available(scope.Connection).Select(disk => new DiskSubject(scope, type, disk.Name, disk)),
        "MSCluster_FaultDomain" => FaultDomainSubject.All(scope, type),
        "MSCluster_StorageSpacesDirect" => new[] { new StorageSpacesSubject(scope, type) },
        Schema.Namespaces => scope.HasCluster ? new[] { new NamespaceSubject(scope, type) } : Array.Empty<Subject>(),
        _ => Associations.All(scope, type),
    };

    /// <summary>Some instances, among which is the one with this key. Classes with many instances open it by its name.</summary>
    internal static IEnumerable<Subject> Near(Scope scope, CimClass type, string key) => type.CimClassName switch
    {
        "MSCluster_ResourceGroup" => Named(key, () => ClusApi.OpenClusterGroup(scope.Handle, key), name => new GroupSubject(scope, name)),
        "MSCluster_Resource" => Named(key, () => ClusApi.OpenClusterResource(scope.Handle, key), name => new ResourceSubject(scope, name)),
        _ => All(scope, type),
    };

    /// <summary>The instance of a path, or null. <paramref name="hint"/> is the <see cref="Subject.Name"/> that it once had.</summary>
    internal static Subject? Find(Scope scope, ObjectPath path, string? hint = null)
    {
        var type = path.Class;
        if (type.IsAssociation) return Among(Associations.At(scope, type, type.Keys[0], ObjectPath.Parse(path.Keys[0])));
        var liesOnResource = type.CimClassName is "MSCluster_Disk" or "MSCluster_DiskPartition" or "MSCluster_ClusterSharedVolume";
        return (liesOnResource && hint != null ? Among(OnResources(scope, type, Near(scope, ResourceSubject.Type, hint))) : null)
            ?? Among(Near(scope, type, path.Keys[0]));

        Subject? Among(IEnumerable<Subject> subjects) =>
            scope.Each(subjects, subject => subject.Path.Is(path) ? new[] { subject } : Array.Empty<Subject>()).FirstOrDefault();
    }

    internal static Subject One(Scope scope, ObjectPath path, string? hint = null) => Find(scope, path, hint)
        ?? throw new CimException(CimStatus.NotFound, $"Not found. The cluster '{scope.Connection.Cluster}' has no {path}.");

    /// <summary>The names of a list of the library, which is closed afterwards.</summary>
    internal static List<string> Names(IntPtr list, ReadListedName read, Func<IntPtr, uint> close)
    {
        Win32.Check(list);
        try
        {
            return Items.Names((uint index, out uint type, char[] name, ref uint length) => read(list, index, out type, name, ref length));
        }
        finally
        {
            _ = close(list);
        }
    }

    private static IEnumerable<Subject> List(Scope scope, Listed kind, Func<string, string, Subject> make) =>
        scope.Connection.List(kind).Select(item => make(item.Id, item.Name));

    private static IEnumerable<Subject> OnResources(Scope scope, CimClass type, IEnumerable<Subject> resources) =>
        scope.Each(resources, resource => ((ResourceSubject)resource).Storage(type));

    private static Subject[] Named(string key, Func<ObjectHandle> open, Func<string, Subject> make)
    {
        try
        {
            if (key.Length == 0) return Array.Empty<Subject>();
            using var handle = Win32.Check(open());
            return new[] { make(handle.AskText(Control.GetName)) };
        }
        catch (Win32Failure failure) when (Win32.IsGone(failure.Code) || failure.Code == Win32.InvalidName)
        {
            return Array.Empty<Subject>();
        }
    }
}

internal delegate uint ReadListedName(IntPtr list, uint index, out uint type, char[] name, ref uint length);
