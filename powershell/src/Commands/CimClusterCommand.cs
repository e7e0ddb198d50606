using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Cmdlets that are made from WMI classes on a real cluster, and have these parameters from there.</summary>
public abstract class CimClusterCommand : ClusterCommand
{
    private protected const string ByName = "by name";
    private protected const string ByObject = "by object";

    /// <summary>Clusters or nodes, by name or as sessions. The cmdlet runs for each.</summary>
    [Parameter]
    [Alias("Session")]
    [ValidateNotNullOrEmpty]
    public object[]? CimSession { get; set; }

    [Parameter]
    public int ThrottleLimit { get; set; }

    [Parameter]
    public SwitchParameter AsJob { get; set; }

    private protected override void WarnOfIgnoredParameters()
    {
        WarnOfNoEffect("the cmdlet completes at once, and returns its result instead of a job", nameof(AsJob));
        WarnOfNoEffect("no flag is simulated", "Flags");
    }

    private protected override void Process()
    {
        foreach (var name in CimSession?.Select(session => NameOf(session, "ComputerName")) ?? new string?[] { null })
        {
            Attempt($"running {CommandName}", () => Process(Connect(name)));
        }
    }

    private protected abstract void Process(Connection connection);

    /// <summary>The objects of these names or patterns; all without any.</summary>
    private protected IEnumerable<T> Named<T>(Connection connection, Kind<T> kind, string[]? names) where T : ClusterObject =>
        names is null ? kind.All(connection) : kind.Select(connection, names, Fail);

    /// <summary>A property of an object of any type, or else what the object prints as.</summary>
    private protected static string NameOf(object? value, string property) =>
        value is null ? string.Empty : LanguagePrimitives.ConvertTo<string>(PSObject.AsPSObject(value).Properties[property]?.Value ?? value);
}

/// <summary>Those of them that change objects, which are named or come through the pipe.</summary>
public abstract class CimObjectCommand<T> : CimClusterCommand where T : ClusterObject
{
    [Parameter(Position = 0, ValueFromPipelineByPropertyName = true, ParameterSetName = ByName)]
    [ValidateNotNull]
    public virtual string[]? Name { get; set; }

    [Parameter(Mandatory = true, ValueFromPipeline = true, ParameterSetName = ByObject)]
    public PSObject[]? InputObject { get; set; }

    [Parameter(ParameterSetName = ByName)]
    [Parameter(ParameterSetName = ByObject)]
    public SwitchParameter PassThru { get; set; }

    private protected abstract Kind<T> Kind { get; }

    private protected override void Process()
    {
        foreach (var input in InputObject?.Select(item => item.BaseObject).OfType<T>() ?? Enumerable.Empty<T>())
        {
            Attempt($"running {CommandName}", () =>
            {
                var connection = Reconnect(input.Home);
                Change(connection, One(connection, Kind, input.Key));
            });
        }

        if (InputObject?.Any(item => item.BaseObject is not T) != false) base.Process();
    }

    private protected sealed override void Process(Connection connection)
    {
        // Objects of another type, such as those of CIM, are known by their names.
        var names = InputObject?.Where(item => item.BaseObject is not T).Select(item => NameOf(item, nameof(Name))).ToArray() ?? Name;
        foreach (var item in Select(connection, names).ToList()) Change(connection, item);
    }

    /// <summary>Without names, WMI takes every object.</summary>
    private protected virtual IEnumerable<T> Select(Connection connection, string[]? names) => Named(connection, Kind, names);

    /// <summary>Changes one object. Returns it as it is then, or as it was if it is removed; null if nothing was done.</summary>
    private protected abstract T? Act(Connection connection, T item);

    private void Change(Connection connection, T item) => Attempt($"changing the {Kind.Noun} '{item.Label}'", () =>
    {
        if (Act(connection, item) is { } changed && PassThru) WriteObject(changed);
    });
}
