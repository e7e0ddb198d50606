using System.Collections.Generic;
using System.Linq;

namespace Clusapi.Testing;

/// <summary>The options of <see cref="TestCluster.Wait"/>, which correspond to those of "clusctl wait".</summary>
public sealed class WaitOptions
{
    private string[]? on;

    /// <summary>Waits until one of these nodes owns the object. An empty list accepts any owner, and causes a warning.</summary>
    public string[] On { get => on ?? []; set => on = value; }

    /// <summary>Waits until none of these nodes owns the object.</summary>
    public string[] NotOn { get; set; } = [];

    /// <summary>Whether to wait for an object that does not exist yet, instead of failing.</summary>
    public bool Appear { get; set; }

    /// <summary>The longest time to wait, in milliseconds. With 0, the state is checked only once.</summary>
    public int TimeoutMs { get; set; } = 60_000;

    internal bool IsOnSetEmpty => on is { Length: 0 };

    internal IEnumerable<string> Arguments() => On.Select(node => "--on=" + node).Concat(NotOn.Select(node => "--not-on=" + node))
        .Concat(Appear ? ["--appear"] : []).Append("--timeout=" + Json.Write(TimeoutMs));
}
