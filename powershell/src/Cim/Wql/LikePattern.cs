using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>The pattern of LIKE: % is any text, _ any character, [a-c] one of these and [^a-c] any other. Case is ignored.</summary>
internal sealed class LikePattern
{
    // Each step takes one character; null stands for %.
    private readonly List<Func<char, bool>?> steps = new List<Func<char, bool>?>();

    internal LikePattern(string text)
    {
        var pattern = text.ToUpperInvariant();
        for (var at = 0; at < pattern.Length; ++at)
        {
            var sign = pattern[at];
            if (sign != '[')
            {
                steps.Add(sign == '%' ? null : given => sign == '_' || given == sign);
                continue;
            }

            var end = pattern.IndexOf(']', at);
            if (end <= at + 1) throw CimException.InvalidQuery($"A set in the pattern '{text}' is empty or not closed. Write [[] for a bracket.");
            steps.Add(Set(pattern.Substring(at + 1, end - at - 1)));
            at = end;
        }
    }

    /// <summary>Goes back only to the last %, so the time is at most the product of both lengths.</summary>
    internal bool Matches(string text)
    {
        int step = 0, afterAny = -1, anyEnd = 0;
        for (var at = 0; at < text.Length;)
        {
            if (step < steps.Count && steps[step] is null) (afterAny, anyEnd) = (++step, at);
            else if (step < steps.Count && steps[step]!(char.ToUpperInvariant(text[at]))) (step, at) = (step + 1, at + 1);
            else if (afterAny < 0) return false;
            else (step, at) = (afterAny, ++anyEnd);
        }

        return steps.Skip(step).All(left => left is null);
    }

    private static Func<char, bool> Set(string set)
    {
        var isNegated = set.Length > 1 && set[0] == '^';
        var ranges = new List<(char First, char Last)>();
        for (var at = isNegated ? 1 : 0; at < set.Length; ++at)
        {
            var first = set[at];
            if (at + 2 < set.Length && set[at + 1] is '-' or '=') at += 2;
            ranges.Add((first, set[at]));
        }

        return given => ranges.Exists(range => range.First <= given && given <= range.Last) != isNegated;
    }
}
