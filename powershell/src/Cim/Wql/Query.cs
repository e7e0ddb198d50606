using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>A question about instances, from the text of WQL or from the parameters of a cmdlet.</summary>
internal abstract class Query
{
    /// <summary>The computer that the query itself names, if any.</summary>
    internal virtual string? Host => null;

    internal abstract string Namespace { get; }

    internal static Query Parse(string text)
    {
        var scanner = new Scanner(text);
        if (scanner.Take("SELECT")) return Selection.Parse(scanner);
        if (scanner.Take("ASSOCIATORS")) return Associators.Parse(scanner);
        throw scanner.Expected("SELECT or ASSOCIATORS OF");
    }

    internal abstract IEnumerable<Row> Run(Scope scope);
}

/// <summary>The instances of a class that meet a condition.</summary>
internal sealed class Selection : Query
{
    private readonly CimClass type;
    private readonly CimMember[] columns;
    private readonly Condition? condition;

    /// <summary>Takes the rest of <paramref name="filter"/> as the condition. The keys are always among the columns.</summary>
    internal Selection(CimClass type, IReadOnlyCollection<string>? columns, Scanner? filter)
    {
        this.type = type;
        this.columns = Columns(type, columns);
        if (filter is null) return;
        condition = Condition.Parse(filter, type);
        filter.ExpectEnd("AND, OR");
    }

    internal override string Namespace => type.Namespace;

    internal static Selection Parse(Scanner scanner)
    {
        var columns = new List<string>();
        do columns.Add(scanner.Take("*") ? "*" : scanner.Word("* or a member"));
        while (scanner.Take(","));
        scanner.Expect("FROM");
        var type = Schema.Class(scanner.Word("a class"));
        if (scanner.Take("WHERE")) return new Selection(type, columns, scanner);
        scanner.ExpectEnd("WHERE");
        return new Selection(type, columns, null);
    }

    internal override IEnumerable<Row> Run(Scope scope) => scope.Each(
        Candidates(scope), subject => condition?.Holds(subject) == false ? Array.Empty<Row>() : new[] { subject.Snapshot(columns) });

    // Every object has its path, so a column such as __PATH asks for nothing more.
    private static CimMember[] Columns(CimClass type, IReadOnlyCollection<string>? names)
    {
        var named = names?.SelectMany(name => name.Split(',')).Select(name => name.Trim()).ToList() ?? new List<string> { "*" };
        var members = named.Where(name => name != "*" && !WmiObject.IsSystemMember(name)).Select(type.Member).ToList();
        return named.Contains("*") ? type.Members : type.Keys.Union(members).ToArray();
    }

    private IEnumerable<Subject> Candidates(Scope scope) => condition?.Demand switch
    {
        (CimMember end, ObjectPath path) => Associations.At(scope, type, end, path),
        (_, string key) => Subjects.Near(scope, type, key),
        _ => Subjects.All(scope, type),
    };
}

/// <summary>The instances that associations link with one instance, each once.</summary>
internal sealed class Associators : Query
{
    private readonly ObjectPath path;
    private readonly string? hint;

    internal Associators(ObjectPath path, string? hint = null, string? association = null, string? resultClass = null)
    {
        this.path = path;
        this.hint = hint;
        if (!string.IsNullOrEmpty(association)) Association = Schema.Class(association!);
        if (!string.IsNullOrEmpty(resultClass)) ResultClass = Schema.Class(resultClass!);
    }

    internal bool KeysOnly { get; set; }

    internal override string? Host => path.Host;

    internal override string Namespace => Schema.Namespace;

    private CimClass? Association { get; set; }

    private CimClass? ResultClass { get; set; }

    private string? Role { get; set; }

    private string? ResultRole { get; set; }

    internal static Associators Parse(Scanner scanner)
    {
        scanner.Expect("OF");
        scanner.Expect("{");
        var query = new Associators(ObjectPath.Parse(scanner));
        scanner.Expect("}");
        if (scanner.Take("WHERE"))
        {
            do query.ParseClause(scanner);
            while (!scanner.AtEnd);
        }

        scanner.ExpectEnd("WHERE");
        return query;
    }

    internal override IEnumerable<Row> Run(Scope scope)
    {
        if (Association?.IsAssociation == false)
        {
            throw new CimException(CimStatus.InvalidClass, $"{Association.CimClassName} is not an association. Name it as the result class.");
        }

        using var start = Subjects.One(scope, path, hint);
        var linked = (
            from association in Schema.Classes
            where association.IsAssociation && (Association ?? association) == association
            from near in association.Keys
            let far = association.Keys[1 - near.Index]
            where near.CimType == path.Class.CimClassName && far.CimType == (ResultClass?.CimClassName ?? far.CimType)
            where Schema.Same(near.Name, Role ?? near.Name) && Schema.Same(far.Name, ResultRole ?? far.Name)
            from subject in Associations.Follow(association, near, start)
            select subject).ToList();
        var seen = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        return scope.Each(linked, subject => seen.Add(subject.Path.ToString())
            ? new[] { subject.Snapshot(KeysOnly ? subject.Class.Keys : subject.Class.Members) }
            : Array.Empty<Row>());
    }

    private void ParseClause(Scanner scanner)
    {
        if (!KeysOnly && scanner.Take("KeysOnly")) KeysOnly = true;
        else if (Association is null && scanner.Take("AssocClass")) Association = Schema.Class(Value("a class"));
        else if (ResultClass is null && scanner.Take("ResultClass")) ResultClass = Schema.Class(Value("a class"));
        else if (Role is null && scanner.Take("Role")) Role = Value("a role");
        else if (ResultRole is null && scanner.Take("ResultRole")) ResultRole = Value("a role");
        else throw scanner.Expected("AssocClass, ResultClass, Role, ResultRole or KeysOnly, each once and without AND,");

        string Value(string what)
        {
            scanner.Expect("=");
            return scanner.Word(what);
        }
    }
}
