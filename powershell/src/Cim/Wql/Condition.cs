using System;
using System.Collections.Generic;
using System.Globalization;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>What stands behind WHERE, checked against its class.</summary>
internal sealed class Condition
{
    private const int DeepestNesting = 100;

    // A sign comes before those that it begins with.
    private static readonly (string Sign, Func<int, bool> Holds)[] Operators =
    {
        ("<>", order => order != 0), ("!=", order => order != 0), ("<=", order => order <= 0), (">=", order => order >= 0),
        ("=", order => order == 0), ("<", order => order < 0), (">", order => order > 0),
    };

    private Condition(Func<Subject, bool> holds, (CimMember Member, object Value)? demand = null)
    {
        Holds = holds;
        Demand = demand;
    }

    internal Func<Subject, bool> Holds { get; }

    /// <summary>A key that every match has, so that the other instances need not be read: a string or an ObjectPath.</summary>
    internal (CimMember Member, object Value)? Demand { get; }

    internal static Condition Parse(Scanner scanner, CimClass type, int depth = 0)
    {
        var parts = new List<Condition>();
        do parts.Add(AllOf(scanner, type, depth));
        while (scanner.Take("OR"));
        return parts.Count == 1 ? parts[0] : new Condition(subject => parts.Exists(part => part.Holds(subject)));
    }

    private static Condition AllOf(Scanner scanner, CimClass type, int depth)
    {
        var parts = new List<Condition>();
        do parts.Add(Single(scanner, type, depth));
        while (scanner.Take("AND"));
        return new Condition(subject => parts.TrueForAll(part => part.Holds(subject)), parts.Find(part => part.Demand != null)?.Demand);
    }

    private static Condition Single(Scanner scanner, CimClass type, int depth)
    {
        if (depth > DeepestNesting) throw CimException.InvalidQuery($"Parentheses and NOT nest more than {DeepestNesting} deep.");
        if (scanner.Take("NOT")) return Not(Single(scanner, type, depth + 1));
        if (!scanner.Take("(")) return Test(scanner, type);
        var inner = Parse(scanner, type, depth + 1);
        scanner.Expect(")");
        return inner;
    }

    private static Condition Not(Condition inner) => new Condition(subject => !inner.Holds(subject));

    private static Condition Test(Scanner scanner, CimClass type)
    {
        if (scanner.TakeConstant(out var constant))
        {
            var holds = Operator(scanner, "a comparison");
            return Compare(new Operand(scanner, type), order => holds(-order), constant);
        }

        var operand = new Operand(scanner, type);
        if (scanner.Take("IS"))
        {
            var isNot = scanner.Take("NOT");
            scanner.Expect("NULL");
            return Compare(operand, order => order == 0 != isNot, null);
        }

        if (scanner.Take("LIKE")) return Like(operand, scanner.Constant());
        if (!scanner.Take("NOT")) return Compare(operand, Operator(scanner, "a comparison, LIKE or IS"), scanner.Constant());
        scanner.Expect("LIKE");
        return Not(Like(operand, scanner.Constant()));
    }

    private static Func<int, bool> Operator(Scanner scanner, string what) =>
        Array.Find(Operators, known => scanner.Take(known.Sign)).Holds ?? throw scanner.Expected(what);

    private static Condition Like(Operand operand, object? constant)
    {
        if (constant is not string text || (operand.Type != typeof(string) && !operand.IsPrivate))
        {
            throw CimException.InvalidQuery($"LIKE needs a string property and a pattern in quotes. {operand.Description}.");
        }

        var pattern = new LikePattern(text);
        return new Condition(subject => operand.Read(subject) is string value && pattern.Matches(value));
    }

    // Null equals only NULL, and is neither less nor greater than anything.
    private static Condition Compare(Operand operand, Func<int, bool> holds, object? constant)
    {
        var asksOrder = holds(-1) != holds(1);
        var ifUnlike = !asksOrder && holds(1);
        if (constant is null)
        {
            if (asksOrder) throw CimException.InvalidQuery("NULL has no order. Write IS NULL or IS NOT NULL.");
            return new Condition(subject => holds(operand.Read(subject) is null ? 0 : 1));
        }

        if (operand.Member.IsReference && !asksOrder && constant is string text)
        {
            var path = ObjectPath.Parse(text);
            return new Condition(subject => holds(path.Is(((Row)operand.Read(subject)!).Path) ? 0 : 1), ifUnlike ? null : (operand.Member, path));
        }

        if (operand.IsPrivate)
        {
            return new Condition(subject => operand.Read(subject) is object value && Comparable(value.GetType(), constant) is object other
                ? holds(Order(value, other))
                : ifUnlike);
        }

        var wanted = Comparable(operand.Type, constant)
            ?? throw CimException.InvalidQuery($"{operand.Description}, and cannot be compared with '{constant}' in this way.");
        return new Condition(
            subject => operand.Read(subject) is object value ? holds(Order(value, wanted)) : ifUnlike,
            operand.Member.IsKey && !asksOrder && !ifUnlike ? (operand.Member, wanted) : null);
    }

    // The constant as a string, a DateTime or a decimal, whichever values of this type are compared with; null if it cannot be one.
    private static object? Comparable(Type type, object constant) => constant switch
    {
        _ when type == typeof(string) => Convert.ToString(constant, CultureInfo.InvariantCulture),
        string text when type == typeof(DateTime) => Values.ReadTime(text),
        _ when !type.IsPrimitive => null,
        string text when type == typeof(bool) && bool.TryParse(text, out var truth) => truth ? 1m : 0m,
        string text => Scanner.ReadNumber(text),
        _ => Convert.ToDecimal(constant, CultureInfo.InvariantCulture),
    };

    private static int Order(object value, object wanted) => value switch
    {
        string text => string.Compare(text, (string)wanted, StringComparison.OrdinalIgnoreCase),
        DateTime time => time.CompareTo((DateTime)wanted),
        _ => Convert.ToDecimal(value, CultureInfo.InvariantCulture).CompareTo((decimal)wanted),
    };

    /// <summary>A member, or one private property. The type of that is known only for each instance.</summary>
    private sealed class Operand
    {
        private readonly string? inner;

        internal Operand(Scanner scanner, CimClass type)
        {
            Member = type.Member(scanner.Word("a member"));
            if (Member.CimType == "object" && scanner.Take(".")) inner = scanner.Word("a private property");
        }

        internal CimMember Member { get; }

        internal bool IsPrivate => inner != null;

        internal Type Type => Member.Type;

        internal string Description => $"{Member.Name} has the type {Member.CimType}";

        internal object? Read(Subject subject) => inner is null ? subject.Read(Member) : ((PrivateValues?)subject.Read(Member))?.Find(inner);
    }
}
