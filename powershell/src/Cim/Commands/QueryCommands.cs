using System.Collections.Generic;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

[Cmdlet(VerbsCommon.Get, "CimInstance")]
[OutputType(typeof(CimObject))]
public sealed class GetCimInstanceCommand : CimInstanceCommand
{
    /// <summary>The name of the CIM class. As the first positional argument, it can also be an instance to refresh.</summary>
    [Parameter(Position = 0)]
    public object? ClassName { get; set; }

    /// <summary>The pipeline input: either a CIM instance to refresh, or a CIM session to query.</summary>
    [Parameter(ValueFromPipeline = true)]
    [Alias("CimInstance")]
    public object? InputObject { get; set; }

    [Parameter]
    public string? Filter { get; set; }

    [Parameter]
    public string? Query { get; set; }

    [Parameter]
    public string? QueryDialect { get; set; }

    [Parameter]
    [Alias("SelectProperties")]
    public string[]? Property { get; set; }

    [Parameter]
    public SwitchParameter KeyOnly { get; set; }

    [Parameter]
    public SwitchParameter Shallow { get; set; }

    private protected override IEnumerable<object>? Sessions => InputObject is null || IsAboutInstance ? CimSession : new[] { InputObject };

    private bool IsAboutInstance => Unwrap(ClassName) is not string && Query is null && (ClassName ?? InputObject) != null;

    private protected override void Process()
    {
        if (!IsAboutInstance)
        {
            Select(Unwrap(ClassName) as string, Query, Filter, KeyOnly ? [] : Property, nameof(ResourceUri));
            return;
        }

        if (ClassName != null)
        {
            MyInvocation.BoundParameters.Remove(nameof(ClassName));
            MyInvocation.BoundParameters[nameof(InputObject)] = ClassName;
        }

        if (RowOf(ClassName ?? InputObject) is not Row row) return;
        foreach (var source in Sources(row.Source)) Attempt(row.Path, () => WriteObject(row.ReadAgain(source).Show(AsWmi)));
    }
}

[Cmdlet(VerbsCommon.Get, "CimAssociatedInstance")]
[OutputType(typeof(CimObject))]
public sealed class GetCimAssociatedInstanceCommand : CimInstanceCommand
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true)]
    [Alias("CimInstance")]
    public object? InputObject { get; set; }

    [Parameter(Position = 1)]
    public string? Association { get; set; }

    [Parameter]
    public string? ResultClassName { get; set; }

    [Parameter]
    public SwitchParameter KeyOnly { get; set; }

    private protected override void Process()
    {
        if (RowOf(InputObject) is not Row row) return;
        Write(row.Associators(Association, ResultClassName, KeyOnly), row.Source);
    }
}

[Cmdlet(VerbsCommon.Get, "WmiObject")]
[OutputType(typeof(WmiObject))]
public sealed class GetWmiObjectCommand : InstanceCommand
{
    [Parameter(Position = 0)]
    [Alias("ClassName")]
    public string? Class { get; set; }

    [Parameter(Position = 1)]
    public string[]? Property { get; set; }

    [Parameter]
    public string? Filter { get; set; }

    [Parameter]
    public string? Query { get; set; }

    [Parameter]
    public SwitchParameter List { get; set; }

    [Parameter]
    public SwitchParameter Recurse { get; set; }

    [Parameter]
    public SwitchParameter AsJob { get; set; }

    [Parameter]
    public int ThrottleLimit { get; set; }

    [Parameter]
    public object? Credential { get; set; }

    [Parameter]
    public object? Authentication { get; set; }

    [Parameter]
    public object? Impersonation { get; set; }

    [Parameter]
    public string? Authority { get; set; }

    [Parameter]
    public string? Locale { get; set; }

    [Parameter]
    public SwitchParameter EnableAllPrivileges { get; set; }

    [Parameter]
    public SwitchParameter Amended { get; set; }

    [Parameter]
    public SwitchParameter DirectRead { get; set; }

    private protected override bool AsWmi => true;

    private protected override void Process() => Select(Class, Query, Filter, Property, nameof(List), nameof(AsJob));
}
