using System.Collections;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

[Cmdlet(VerbsLifecycle.Invoke, "CimMethod", DefaultParameterSetName = nameof(ClassName), SupportsShouldProcess = true)]
[OutputType(typeof(PSObject))]
public sealed class InvokeCimMethodCommand : CimInstanceCommand
{
    /// <summary>The name of the CIM class. As the first positional argument, it can also be a CimClass object or an instance.</summary>
    [Parameter(Position = 0, ParameterSetName = nameof(ClassName))]
    [Alias("Class")]
    public object? ClassName { get; set; }

    [Parameter(ValueFromPipeline = true, ParameterSetName = nameof(InputObject))]
    [Alias("CimInstance")]
    public object? InputObject { get; set; }

    [Parameter(ParameterSetName = nameof(CimClass))]
    public object? CimClass { get; set; }

    [Parameter(ParameterSetName = nameof(Query))]
    public string? Query { get; set; }

    [Parameter(ParameterSetName = nameof(Query))]
    public string? QueryDialect { get; set; }

    [Parameter(Position = 1)]
    public IDictionary? Arguments { get; set; }

    [Parameter(Position = 2, Mandatory = true)]
    [Alias("Name")]
    public string MethodName { get; set; } = string.Empty;

    private protected override void Process()
    {
        var target = Unwrap(ClassName ?? CimClass ?? InputObject);
        if (target is string or null)
        {
            if (!IsAnswered(Schema.IsNamespace(Namespace, Schema.Namespace), nameof(ResourceUri))) return;
            if (target is string name) CallOnEach(name, null);
            else Run(Build(null, Query, null, null), null, row => Call(row.Path, row.Source));
        }
        else if (target is CimClass type)
        {
            CallOnEach(type.CimClassName, null);
        }
        else
        {
            if (MyInvocation.BoundParameters.Remove(nameof(ClassName)))
            {
                MyInvocation.BoundParameters[target.GetType().Name == nameof(CimClass) ? nameof(CimClass) : nameof(InputObject)] = target;
            }

            if (RowOf(target) is Row row) CallOnEach(row.Path, row.Source);
        }
    }

    private void CallOnEach(string path, Source? ofInstance)
    {
        foreach (var source in Sources(ofInstance)) Call(path, source);
    }

    private void Call(string path, Source source) => Attempt(path, () =>
    {
        source.Check(path, MethodName, Arguments);
        if (!ShouldProcess(path, MethodName)) return;
        var result = source.Invoke(path, MethodName, Arguments, AsWmi, Stop);
        result.Properties.Add(new PSNoteProperty("PSComputerName", source.ComputerName));
        WriteObject(result);
    });
}
