using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

internal sealed class FaultDomainSubject : Subject
{
    private readonly ClusterFaultDomain domain;

    private FaultDomainSubject(Scope scope, CimClass type, ClusterFaultDomain domain) : base(scope, type, domain.Name) =>
        this.domain = domain;

    internal static IEnumerable<Subject> All(Scope scope, CimClass type) =>
        Kinds.FaultDomain.All(scope.Connection).Select(domain => new FaultDomainSubject(scope, type, domain));

    protected override object? Own(string member) => member switch
    {
        "Id" => domain.Id,
        "Description" => domain.Description,
        "Location" => domain.Location,
        "Type" => domain.Type,
        _ => base.Own(member),
    };
}

internal sealed class StorageSpacesSubject : Subject
{
    private readonly ClusterStorageSpacesDirect settings;

    internal StorageSpacesSubject(Scope scope, CimClass type) : base(scope, type, scope.Connection.Cluster.Label) =>
        settings = new ClusterStorageSpacesDirect(scope.Connection.Cluster, scope.Source.Node);

    // The object of the cmdlets has the members of this class that have a value.
    protected override object? Own(string member) => typeof(ClusterStorageSpacesDirect).GetProperty(member).GetValue(settings);
}
