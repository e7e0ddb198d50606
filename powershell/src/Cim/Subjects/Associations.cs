using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>Follows associations. Each is known in at least one direction; the other one is then found by asking all instances.</summary>
internal static class Associations
{
    private delegate IEnumerable<Subject> Step(Subject from);

    /// <summary>All instances of an association.</summary>
    internal static IEnumerable<Subject> All(Scope scope, CimClass association)
    {
        var end = association.Keys.First(key => StepFrom(association, key) != null);
        return scope.Each(Subjects.All(scope, Schema.Class(end.CimType)), subject => Links(association, end, subject));
    }

    /// <summary>Those that have the instance of a path at one end.</summary>
    internal static IEnumerable<Subject> At(Scope scope, CimClass association, CimMember end, ObjectPath path) =>
        path.Class.CimClassName == end.CimType && Subjects.Find(scope, path) is Subject found
            ? scope.Each(new[] { found }, subject => Links(association, end, subject))
            : [];

    /// <summary>The instances at the other end from <paramref name="start"/>, which is at the end <paramref name="near"/>.</summary>
    internal static IEnumerable<Subject> Follow(CimClass association, CimMember near, Subject start)
    {
        if (StepFrom(association, near) is Step step) return step(start);
        var far = association.Keys[1 - near.Index];
        var back = StepFrom(association, far)!;

        // Only nodes and networks are looked for in this way, and their names tell them apart.
        return start.Scope.Each(
            Subjects.All(start.Scope, Schema.Class(far.CimType)),
            other => back(other).Any(found => Schema.Same(found.Name, start.Name)) ? new[] { other } : []);
    }

    private static IEnumerable<Subject> Links(CimClass association, CimMember near, Subject start)
    {
        var here = start.Snapshot(start.Class.Keys);
        return start.Scope.Each(Follow(association, near, start), other =>
        {
            var there = other.Snapshot(other.Class.Keys);
            return new[] { new Link(start.Scope, association, near.Index == 0 ? [here, there] : [there, here]) };
        });
    }

    // Forward leads from GroupComponent or Antecedent to the other end.
    private static Step? StepFrom(CimClass association, CimMember end)
    {
        var (forward, backward) = Steps(association);
        return end.Index == 0 ? forward : backward;
    }

    private static (Step? Forward, Step? Backward) Steps(CimClass association) => association.CimClassName switch
    {
        "MSCluster_ResourceGroupToResource" =>
            (From<GroupSubject>(group => group.Resources()), From<ResourceSubject>(it => [new GroupSubject(it.Scope, it.OwnerGroup)])),
        "MSCluster_ResourceTypeToResource" =>
            (From<TypeSubject>(type => type.Resources()), From<ResourceSubject>(it => [new TypeSubject(it.Scope, it.TypeName)])),

        // Against the sense of the words, Dependent is the provider.
        "MSCluster_ResourceToDependentResource" => (From<ResourceSubject>(it => it.Providers()), From<ResourceSubject>(it => it.Dependents())),
        "MSCluster_ResourceGroupToPreferredNode" => (ToNodes<GroupSubject>(group => group.PreferredOwners()), null),
        "MSCluster_ResourceToPossibleOwner" => (ToNodes<ResourceSubject>(resource => resource.PossibleOwners()), null),
        "MSCluster_ResourceTypeToPossibleOwner" => (ToNodes<TypeSubject>(type => type.PossibleOwners()), null),
        "MSCluster_NodeToActiveGroup" => (null, ToNodes<GroupSubject>(group => [group.OwnerNode])),
        "MSCluster_NodeToActiveResource" => (null, ToNodes<ResourceSubject>(resource => [resource.OwnerNode])),
        "MSCluster_NodeToNetworkInterface" => (null, ToNodes<InterfaceSubject>(it => [it.Node])),
        "MSCluster_NetworkToNetworkInterface" => (null, From<InterfaceSubject>(it => [new NetworkSubject(it.Scope, it.Network)])),
        "MSCluster_ResourceToDisk" or "MSCluster_ResourceToDiskPartition" => (ToStorage(association, 1), ToResource),
        "MSCluster_DiskToDiskPartition" => (ToStorage(association, 1), ToStorage(association, 0)),
        "MSCluster_ClusterSharedVolumeToResource" => (ToResource, ToStorage(association, 0)),
        "MSCluster_ClusterSharedVolumeToPartition" => (
            From<VolumeSubject>(it => ToStorage(association, 1)(it).Where(other => ((PartitionSubject)other).Number == it.PartitionNumber)),
            From<PartitionSubject>(it => ToStorage(association, 0)(it).Where(other => ((VolumeSubject)other).PartitionNumber == it.Number))),
        "MSCluster_ClusterSharedVolumeToNode" => (ViaResource(ToNodes<ResourceSubject>(resource => [resource.OwnerNode])), null),
        "MSCluster_ClusterToQuorumResource" => (
            From<ClusterSubject>(cluster => cluster.Witness()),
            it => ToCluster(it).Where(cluster => ((ClusterSubject)cluster).Witness().Any(witness => Schema.Same(witness.Name, it.Name)))),
        _ when association.Keys[0].CimType == "MSCluster_Cluster" =>
            (cluster => Subjects.All(cluster.Scope, Schema.Class(association.Keys[1].CimType)), ToCluster),
        _ => throw new NotImplementedException($"Nothing follows {association.CimClassName}."),
    };

    private static Step From<T>(Func<T, IEnumerable<Subject>> step) where T : Subject => start => step((T)start);

    private static Step ToNodes<T>(Func<T, IEnumerable<string>> names) where T : Subject =>
        start => names((T)start).Where(name => name.Length > 0).Select(name => new NodeSubject(start.Scope, name));

    private static Step ToStorage(CimClass association, int end) =>
        ViaResource(From<ResourceSubject>(resource => resource.Storage(Schema.Class(association.Keys[end].CimType))));

    private static Step ViaResource(Step step) => start => start.Scope.Each(ToResource(start), resource => step(resource));

    private static Subject[] ToResource(Subject start) => [new ResourceSubject(start.Scope, start.Name)];

    private static Subject[] ToCluster(Subject start) => [new ClusterSubject(start.Scope)];

    private sealed class Link : Subject
    {
        private readonly Row[] ends;

        internal Link(Scope scope, CimClass association, Row[] ends) : base(scope, association, ends[0].Hint) => this.ends = ends;

        protected override object? Own(string member) => ends[Class.Member(member).Index];
    }
}
