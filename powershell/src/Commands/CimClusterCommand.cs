using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Base class of the cmdlets that Windows generates from WMI classes. It adds their -CimSession, -ThrottleLimit and -AsJob.
/// </summary>
public abstract class CimClusterCommand : ClusterCommand
{
    private protected const string ByName = "by name";
    private protected const string ByObject = "by object";

    /// <summary>The clusters or nodes to connect to, as names or CIM sessions. The cmdlet runs once for each.</summary>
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

    /// <summary>
    /// Returns the cluster objects that match the names or wildcards, or all objects of the kind if <paramref name="names"/> is null.
    /// </summary>
    private protected IEnumerable<T> Named<T>(Connection connection, Kind<T> kind, string[]? names) where T : ClusterObject =>
        names is null ? kind.All(connection) : kind.Select(connection, names, Fail);

    /// <summary>
    /// Returns the named property of any object as a string. If the object lacks that property, returns the object's own text.
    /// </summary>
    private protected static string NameOf(object? value, string property) =>
        value is null ? string.Empty : LanguagePrimitives.ConvertTo<string>(PSObject.AsPSObject(value).Properties[property]?.Value ?? value);
}

/// <summary>Base class of the WMI-style cmdlets that change cluster objects, which are selected by -Name or through the pipeline.</summary>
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
        // Identify piped objects of other types, such as CIM instances, by their Name property.
        var names = InputObject?.Where(item => item.BaseObject is not T).Select(item => NameOf(item, nameof(Name))).ToArray() ?? Name;
        foreach (var item in Select(connection, names).ToList()) Change(connection, item);
    }

    /// <summary>Returns the objects to change. Without names, that is every object, as with Windows' WMI-based cmdlets.</summary>
    private protected virtual IEnumerable<T> Select(Connection connection, string[]? names) => Named(connection, Kind, names);

    /// <summary>Changes one object. Returns the updated object, the old one if it was removed, or null if nothing was done.</summary>
    private protected abstract T? Act(Connection connection, T item);

    private void Change(Connection connection, T item) => Attempt($"changing the {Kind.Noun} '{item.Label}'", () =>
    {
        if (Act(connection, item) is { } changed && PassThru) WriteObject(changed);
    });
}
