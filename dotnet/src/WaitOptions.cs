using System.Collections.Generic;
using System.Linq;

namespace Clusapi.Testing;

/// <summary>The options of "clusctl wait".</summary>
public sealed class WaitOptions
{
    private string[]? on;

    /// <summary>One of these nodes must be the owner. Setting an empty list gives a warning.</summary>
    public string[] On { get => on ?? []; set => on = value; }

    /// <summary>None of these nodes may be the owner.</summary>
    public string[] NotOn { get; set; } = [];

    /// <summary>Whether the object may be created during the wait.</summary>
    public bool Appear { get; set; }

    /// <summary>0 checks once.</summary>
    public int TimeoutMs { get; set; } = 60_000;

    internal bool IsOnSetEmpty => on is { Length: 0 };

    internal IEnumerable<string> Arguments() => On.Select(node => "--on=" + node).Concat(NotOn.Select(node => "--not-on=" + node))
        .Concat(Appear ? ["--appear"] : []).Append("--timeout=" + Json.Write(TimeoutMs));
}
