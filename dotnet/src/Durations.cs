using System;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Clusapi.Testing;

/// <summary>
/// Parses durations such as "30s". PowerShell would convert a value without a unit to ticks of 100 ns, or to days, which is rarely
/// intended.
/// </summary>
internal static class Durations
{
    internal const string NeedsUnit = "A duration needs a unit. Give a TimeSpan of at least 1 ms, or a string such as 500ms, 30s, 15m, 6h or 2d.";

    private static TimeSpan? Read(object value) => value switch
    {
#if POWERSHELL
        System.Management.Automation.PSObject wrapped => Read(wrapped.BaseObject),
#endif
        TimeSpan span when span.Ticks is <= 0 or >= TimeSpan.TicksPerMillisecond => span,
        string text when Regex.Match(text, @"^([0-9]{1,9})(ms|s|m|h|d)\z") is { Success: true } match => TimeSpan.FromMilliseconds(
            long.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture)
            * match.Groups[2].Value switch { "ms" => 1, "s" => 1_000, "m" => 60_000, "h" => 3_600_000, _ => 86_400_000 }),
        string text when text.Split(':').Length > 1 && TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var span) => span,
        _ => null,
    };

    /// <summary>Converts a duration to milliseconds. Throws for a value without a unit.</summary>
    internal static long Milliseconds(object value) => (long)(Read(value) ?? throw new ArgumentException(NeedsUnit)).TotalMilliseconds;
}
