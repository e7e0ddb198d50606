using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

internal sealed class GroupSubject : ControlledSubject<GroupHandle>
{
    private const uint Contained = 1; // CLUSTER_GROUP_ENUM
    private const uint Preferred = 2;

    private (string Node, ClusterGroupState State)? place;

    internal GroupSubject(Scope scope, string name, string? id = null) : base(scope, Schema.Class("MSCluster_ResourceGroup"), name, id)
    {
    }

    internal string OwnerNode => Place.Node;

    private (string Node, ClusterGroupState State) Place => place ??= (ClusterGroup.ReadState(Handle, out var state), state);

    internal IEnumerable<Subject> Resources() => List(Contained).Select(name => new ResourceSubject(Scope, name));

    internal List<string> PreferredOwners() => List(Preferred);

    protected override GroupHandle Open() => Win32.Check(ClusApi.OpenClusterGroup(Scope.Handle, Id ?? Name));

    protected override object? Own(string member) => member switch
    {
        "State" => (int)Place.State,
        "OwnerNode" => OwnerNode,
        "IsCore" => IsCore,
        _ => base.Own(member),
    };

    private List<string> List(uint what) =>
        Subjects.Names(ClusApi.ClusterGroupOpenEnum(Handle, what), ClusApi.ClusterGroupEnum, ClusApi.ClusterGroupCloseEnum);
}

internal sealed class ResourceSubject : ControlledSubject<ResourceHandle>
{
    internal static readonly CimClass Type = Schema.Class("MSCluster_Resource");

    private const uint Depends = 1; // CLUSTER_RESOURCE_ENUM
    private const uint Provides = 2;
    private const uint Nodes = 4;

    private (ClusterResourceState State, string Node, string Group)? place;
    private TypeFacts? facts;

    internal ResourceSubject(Scope scope, string name, string? id = null) : base(scope, Type, name, id)
    {
    }

    internal string OwnerNode => Place.Node;

    internal string OwnerGroup => Place.Group;

    internal string TypeName => (string)Common("Type")!;

    internal bool IsSharedVolume => IsDisk && TryAsk(Control.IsSharedVolume)?.Any(part => part != 0) == true;

    protected override string PrivateClass => $"Resource_{TypeName.Replace(' ', '_')}";

    private (ClusterResourceState State, string Node, string Group) Place =>
        place ??= (ClusterResource.ReadState(Handle, out var node, out var group), node, group);

    private TypeFacts Facts => facts ??= TypeFacts.Of(Scope, TypeName, function => TryAsk(function));

    private bool IsDisk => Schema.Same(TypeName, AddClusterDiskCommand.ResourceType);

    internal IEnumerable<Subject> Providers() => List(Depends).Select(name => new ResourceSubject(Scope, name));

    internal IEnumerable<Subject> Dependents() => List(Provides).Select(name => new ResourceSubject(Scope, name));

    internal List<string> PossibleOwners() => List(Nodes);

    /// <summary>Its disk, its partitions or its shared volumes, whichever the class is.</summary>
    internal IEnumerable<Subject> Storage(CimClass type)
    {
        if (type.CimClassName == "MSCluster_ClusterSharedVolume")
        {
            return IsSharedVolume ? ClusterSharedVolumeInfo.Read(Handle).Select(info => new VolumeSubject(this, type, info)) : [];
        }

        if (!IsDisk || TryAsk(Control.GetDiskInfo) is not byte[] list) return [];
        return type.CimClassName == "MSCluster_Disk"
            ? ClusterDiskInfo.Read(Scope.Connection.Cluster, list).Select(disk => new DiskSubject(Scope, type, Name, disk))
            : PartitionSubject.Read(this, type, list);
    }

    protected override ResourceHandle Open() => Win32.Check(ClusApi.OpenClusterResource(Scope.Handle, Id ?? Name));

    protected override object? Own(string member) => member switch
    {
        "State" => (int)Place.State,
        "OwnerNode" => OwnerNode,
        "OwnerGroup" => OwnerGroup,
        "CoreResource" => IsCore,
        "IsClusterSharedVolume" => IsSharedVolume,
        "RegistryCheckpoints" => TryAskTexts(Control.GetRegistryCheckpoints),
        "CryptoCheckpoints" => TryAskTexts(Control.GetCryptoCheckpoints),
        _ => TypeFacts.Has(member) ? Facts.Read(member) : base.Own(member),
    };

    private List<string> List(uint what) =>
        Subjects.Names(ClusApi.ClusterResourceOpenEnum(Handle, what), ClusApi.ClusterResourceEnum, ClusApi.ClusterResourceCloseEnum);
}

internal sealed class TypeSubject : ControlledSubject<ResourceTypeReference>
{
    private const uint Nodes = 1; // CLUSTER_RESOURCE_TYPE_ENUM
    private const uint OfThisType = 2;

    internal TypeSubject(Scope scope, string name) : base(scope, Schema.Class("MSCluster_ResourceType"), name)
    {
    }

    protected override string PrivateClass => $"ResourceType_{Name.Replace(' ', '_')}";

    internal IEnumerable<Subject> Resources() =>
        List(OfThisType).OrderBy(name => name, StringComparer.OrdinalIgnoreCase).Select(name => new ResourceSubject(Scope, name));

    internal List<string> PossibleOwners() => List(Nodes);

    protected override ResourceTypeReference Open() => new ResourceTypeReference(Scope.Handle, Name);

    protected override object? Own(string member) => member switch
    {
        "DisplayName" => Common("Name"),
        _ => TypeFacts.Has(member) ? TypeFacts.Of(Scope, Name, function => TryAsk(function)).Read(member) : base.Own(member),
    };

    private List<string> List(uint what) => Subjects.Names(
        ClusApi.ClusterResourceTypeOpenEnum(Scope.Handle, Name, what), ClusApi.ClusterResourceTypeEnum, ClusApi.ClusterResourceTypeCloseEnum);
}

/// <summary>The members that a type and all its resources have alike. They are asked once for each type.</summary>
internal sealed class TypeFacts
{
    private const uint GetRequiredDependencies = 0x00000011;
    private const uint ClassSyntax = 0x00020002;

    private static readonly Dictionary<string, Func<TypeFacts, object?>> Members = new Dictionary<string, Func<TypeFacts, object?>>
    {
        ["Characteristics"] = facts => facts.characteristics,
        ["QuorumCapable"] = facts => facts.Is(ClusterCharacteristics.Quorum),
        ["LocalQuorumCapable"] = facts => facts.Is(ClusterCharacteristics.LocalQuorum),
        ["DeleteRequiresAllNodes"] = facts => facts.Is(ClusterCharacteristics.DeleteRequiresAllNodes),
        ["ResourceClass"] = facts => Number(facts.classInfo, 0),
        ["Subclass"] = facts => Number(facts.classInfo, sizeof(uint)),
        ["RequiredDependencyClasses"] = facts => facts.classes,
        ["RequiredDependencyTypes"] = facts => facts.types,
    };

    private readonly uint? characteristics;
    private readonly byte[]? classInfo;
    private readonly uint[]? classes;
    private readonly string[]? types;

    private TypeFacts(Func<uint, byte[]?> ask)
    {
        characteristics = Number(ask(Control.GetCharacteristics), 0);
        classInfo = ask(Control.GetClassInfo);
        if (ask(GetRequiredDependencies) is not byte[] list) return;
        var needs = PropertyList.Values(list).ToLookup(need => need.Syntax == ClassSyntax);
        classes = needs[true].Select(need => BitConverter.ToUInt32(list, need.Start)).ToArray();
        types = needs[false].Select(need => Control.Text(list, need.Start, need.Size)).ToArray();
    }

    internal static TypeFacts Of(Scope scope, string type, Func<uint, byte[]?> ask) =>
        scope.Types.TryGetValue(type, out var facts) ? facts : scope.Types[type] = new TypeFacts(ask);

    internal static bool Has(string member) => Members.ContainsKey(member);

    internal object? Read(string member) => Members[member](this);

    private static uint? Number(byte[]? answer, int at) => answer?.Length >= at + sizeof(uint) ? BitConverter.ToUInt32(answer, at) : null;

    private bool? Is(ClusterCharacteristics flag) => characteristics is uint all ? (all & (uint)flag) != 0 : null;
}
