using System.Collections;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

[Cmdlet(VerbsLifecycle.Invoke, "CimMethod", DefaultParameterSetName = nameof(ClassName), SupportsShouldProcess = true)]
[OutputType(typeof(PSObject))]
public sealed class InvokeCimMethodCommand : CimInstanceCommand
{
    /// <summary>The first position takes the name of a class, a class or an instance.</summary>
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
            if (target is string name) Call(Schema.Class(name), null);
            else CallOnEach(Build(null, Query, null, null));
        }
        else if (target is CimClass type)
        {
            Call(type, null);
        }
        else
        {
            if (MyInvocation.BoundParameters.Remove(nameof(ClassName)))
            {
                MyInvocation.BoundParameters[target.GetType().Name == nameof(CimClass) ? nameof(CimClass) : nameof(InputObject)] = target;
            }

            if (RowOf(target) is Row row) Call(row.Class, row);
        }
    }

    private void CallOnEach(Query query)
    {
        foreach (var scope in Scopes(host: query.Host))
        {
            Attempt(scope.ComputerName, () => query.Run(scope).ToList().ForEach(row => Call(scope, row.Class, row)));
        }
    }

    private void Call(CimClass type, Row? row)
    {
        foreach (var scope in Scopes(row?.Source)) Call(scope, type, row);
    }

    private void Call(Scope scope, CimClass type, Row? row)
    {
        var target = row?.Path.ToString() ?? type.CimClassName;
        Attempt(target, () =>
        {
            var call = new MethodCall(type, MethodName, Arguments, Stop);
            if (!ShouldProcess(target, MethodName)) return;
            var result = call.Run(scope, row);
            result.Properties.Add(new PSNoteProperty("PSComputerName", scope.ComputerName));
            WriteObject(result);
        });
    }
}
