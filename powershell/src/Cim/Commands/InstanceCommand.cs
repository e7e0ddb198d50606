using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>Base class of the cmdlets that query or invoke CIM instances on one or more computers.</summary>
public abstract class InstanceCommand : CimCommand
{
    [Parameter]
    [Alias("NS")]
    public string? Namespace { get; set; }

    [Parameter]
    [Alias("CN", "ServerName")]
    public string[]? ComputerName { get; set; }

    private protected virtual IEnumerable<object>? Sessions => null;

    /// <summary>
    /// Returns the computers to query: those of -ComputerName and -CimSession, or else the instance's computer, or else the local one.
    /// </summary>
    private protected IEnumerable<Source> Sources(Source? ofInstance = null) => (ComputerName ?? [])
        .Concat((Sessions ?? []).Select(CimSession.ComputerOf)).Select(name => new Source(name)).DefaultIfEmpty(ofInstance ?? new Source(null));

    private protected void Write((string, object?)[] query, Source? ofInstance = null) => Run(query, ofInstance, row => WriteObject(row.Show(AsWmi)));

    /// <summary>
    /// Runs a query on each target computer, writes any errors, and calls <paramref name="use"/> for each resulting instance.
    /// </summary>
    private protected void Run((string, object?)[] query, Source? ofInstance, Action<Row> use)
    {
        foreach (var source in Sources(ofInstance))
        {
            Attempt(source.ComputerName, () =>
            {
                var reply = source.Ask("query", query);
                foreach (var failure in reply.Failures) WriteError(failure.Record(AsWmi, source.ComputerName));
                foreach (Row row in reply.Instances) use(row);
            });
        }
    }

    /// <summary>
    /// Writes the instances that a class name or WQL query selects. Requests for other namespaces are forwarded to the original cmdlet.
    /// </summary>
    private protected void Select(string? className, string? query, string? filter, string[]? columns, params string[] unsupported)
    {
        var asksNamespaces = Schema.IsNamespace(Namespace, Schema.Root) && (Schema.Same(className, Schema.Namespaces)
            || query?.ToUpperInvariant().Contains(Schema.Namespaces) == true);
        if (asksNamespaces && HasSystem)
        {
            AmongNamespaces(() => Build(className, query, filter, columns), isFiltered: filter != null || query != null);
        }
        else if (asksNamespaces || IsAnswered(Schema.IsNamespace(Namespace, Schema.Namespace), unsupported))
        {
            Write(Build(className, query, filter, columns));
        }
    }

    /// <summary>
    /// Returns true if this module answers the request. Otherwise forwards it to the original cmdlet, and returns false. Throws if that
    /// cmdlet is missing, or an <paramref name="unsupported"/> parameter is used.
    /// </summary>
    private protected bool IsAnswered(bool isOurs, params string[] unsupported)
    {
        if (isOurs)
        {
            this.AdviseOfNoEffect("instances of derived classes are always returned whole", "Shallow", "DirectRead");
            this.AdviseOfNoEffect("the classes have no localized qualifiers", "Amended");
            if (Array.Find(unsupported, IsGiven) is not string parameter) return true;
            Gaps.NoteMissing($"{CommandName} -{parameter}");
            throw new CimException(CimStatus.NotSupported, $"-{parameter} is not supported for {Schema.Namespace}. Leave it out.");
        }

        if (!HasSystem)
        {
            throw NotSimulated(CimStatus.InvalidNamespace,
                $"Invalid namespace \"{Namespace ?? @"root\cimv2"}\". This {CommandName} is that of the module " +
                $"FailoverClusters.Cim, and answers only -Namespace {Schema.Namespace}, and a few classes of simulated computers.");
        }

        HandOn();
        return false;
    }

    /// <summary>
    /// Returns the data of a CIM instance that this module created. For other input, forwards the call to the original cmdlet, and returns
    /// null.
    /// </summary>
    private protected Row? RowOf(object? input)
    {
        var row = (Unwrap(input) as Instance)?.Row;
        if (row is null && !HasSystem)
        {
            throw CimException.InvalidParameter($"'{input}' is not an instance of {Schema.Namespace}. Pass an object from Get-CimInstance.");
        }

        return IsAnswered(row != null, "ResourceUri") ? row : null;
    }

    private protected (string, object?)[] Build(string? className, string? text, string? filter, string[]? columns)
    {
        if (className is null == text is null || (text != null && (filter != null || columns != null)))
        {
            throw CimException.InvalidParameter("Specify either a class, or -Query without a filter and a list of properties.");
        }

        if (MyInvocation.BoundParameters.TryGetValue("QueryDialect", out var dialect) && !Schema.Same(dialect?.ToString(), "WQL"))
        {
            throw new CimException(CimStatus.NotSupported, $"The dialect '{dialect}' is not supported. Write the query in WQL.");
        }

        var names = columns?.SelectMany(name => name.Split(',')).Select(name => name.Trim());
        return [("namespace", Namespace), ("query", text), ("class", className), ("filter", filter), ("columns", names)];
    }

    // Answers a __NAMESPACE query by adding MSCluster to the original cmdlet's results. If MSCluster was found, that cmdlet is skipped for
    // a filtered query or a named computer.
    private void AmongNamespaces(Func<(string, object?)[]> build, bool isFiltered)
    {
        List<Row> rows;
        try
        {
            var query = build();
            rows = Sources().SelectMany(source => source.Ask("query", query).Whole()).Cast<Row>().ToList();
        }
        catch (CimException)
        {
            rows = new List<Row>();
        }

        if (rows.Count == 0 || (!isFiltered && ComputerName is null && Sessions is null)) HandOn();
        foreach (var row in rows) WriteObject(row.Show(AsWmi));
    }
}

public abstract class CimInstanceCommand : InstanceCommand
{
    [Parameter]
    public object[]? CimSession { get; set; }

    [Parameter]
    [Alias("OT")]
    public uint OperationTimeoutSec { get; set; }

    [Parameter]
    public Uri? ResourceUri { get; set; }

    private protected override IEnumerable<object>? Sessions => CimSession;
}
