using System;
using System.Globalization;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>Reads the words, signs and constants of a query or a path. What fits nothing is refused with its place.</summary>
internal sealed class Scanner
{
    private const int Shown = 30;

    private readonly string text;
    private int at;

    internal Scanner(string text) => this.text = text;

    internal bool AtEnd => SkipBlanks() == text.Length;

    internal bool AtWord => !AtEnd && (char.IsLetter(text[at]) || text[at] == '_');

    /// <summary>Takes a keyword or a sign if it comes next. Returns whether it does.</summary>
    internal bool Take(string token)
    {
        var end = SkipBlanks() + token.Length;
        if (end > text.Length || string.Compare(text, at, token, 0, token.Length, StringComparison.OrdinalIgnoreCase) != 0) return false;
        if (IsInWord(token[0]) && end < text.Length && IsInWord(text[end])) return false;
        at = end;
        return true;
    }

    internal void Expect(string token)
    {
        if (!Take(token)) throw Expected(token);
    }

    internal void ExpectEnd(string orElse)
    {
        if (!AtEnd) throw Expected($"{orElse} or the end");
    }

    internal string Word(string what) => AtWord ? While(IsInWord) : throw Expected(what);

    /// <summary>Takes all up to and with a sign, if that comes before every one of <paramref name="unless"/>. Returns what was before it.</summary>
    internal string? Before(char sign, string unless)
    {
        var end = text.IndexOfAny((sign + unless).ToCharArray(), SkipBlanks());
        if (end < 0 || text[end] != sign) return null;
        var before = text.Substring(at, end - at);
        at = end + 1;
        return before;
    }

    /// <summary>Takes a constant if one comes next: a string, a decimal, a bool, or null for NULL.</summary>
    internal bool TakeConstant(out object? value)
    {
        value = null;
        if (AtEnd) return false;
        if (text[at] is '"' or '\'') value = Quoted();
        else if (text[at] is '-' or '+' or (>= '0' and <= '9')) value = Number();
        else if (Take("TRUE")) value = true;
        else if (Take("FALSE")) value = false;
        else return Take("NULL");
        return true;
    }

    internal object? Constant() => TakeConstant(out var value) ? value : throw Expected("a number, a quoted string, TRUE, FALSE or NULL");

    internal CimException Expected(string what)
    {
        var found = AtEnd ? "the end" : $"'{text.Substring(at, Math.Min(Shown, text.Length - at))}'";
        return CimException.InvalidQuery($"Expected {what} at character {at + 1}, but found {found}.");
    }

    /// <summary>Reads a number in decimal or, after 0x, in hexadecimal. Returns null for other text.</summary>
    internal static decimal? ReadNumber(string text)
    {
        var plain = CultureInfo.InvariantCulture;
        if (text.StartsWith("0x", StringComparison.OrdinalIgnoreCase))
        {
            return ulong.TryParse(text.Remove(0, 2), NumberStyles.AllowHexSpecifier, plain, out var bits) ? bits : null;
        }

        return decimal.TryParse(text, NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint, plain, out var number) ? number : null;
    }

    private static bool IsInWord(char sign) => char.IsLetterOrDigit(sign) || sign == '_';

    private int SkipBlanks()
    {
        while (at < text.Length && char.IsWhiteSpace(text[at])) ++at;
        return at;
    }

    // The first character is taken as it is.
    private string While(Func<char, bool> belongs)
    {
        var start = at++;
        while (at < text.Length && belongs(text[at])) ++at;
        return text.Substring(start, at - start);
    }

    private decimal Number()
    {
        var start = at;
        if (ReadNumber(While(sign => IsInWord(sign) || sign == '.')) is decimal number) return number;
        at = start;
        throw Expected("a number");
    }

    private string Quoted()
    {
        var quote = text[at++];
        var value = new StringBuilder();
        for (; at < text.Length && text[at] != quote; ++at)
        {
            if (text[at] == '\\' && (++at == text.Length || text[at] is not ('\\' or '"' or '\'')))
            {
                throw CimException.InvalidQuery($"The backslash at character {at} escapes nothing. Write a backslash in a string twice.");
            }

            value.Append(text[at]);
        }

        if (at == text.Length) throw Expected($"the closing {quote}");
        ++at;
        return value.ToString();
    }
}
