using System;
using System.Collections.Specialized;
using System.Globalization;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>The types of CIM. Values are plain: numbers, texts and arrays of them, never an enumeration of the module.</summary>
internal static class Values
{
    private const string WmiTime = "yyyyMMddHHmmss.ffffff";

    internal static Type TypeOf(string cimType) => cimType switch
    {
        "string" => typeof(string),
        "boolean" => typeof(bool),
        "sint32" => typeof(int),
        "uint16" => typeof(ushort),
        "uint32" => typeof(uint),
        "uint64" => typeof(ulong),
        "datetime" => typeof(DateTime),
        "string[]" => typeof(string[]),
        "uint8[]" => typeof(byte[]),
        "uint16[]" => typeof(ushort[]),
        "uint32[]" => typeof(uint[]),
        _ => typeof(object),
    };

    /// <summary>Converts what the library has told to the type of a member. -1 and 4294967295 are the same number.</summary>
    internal static object? As(Type type, object? value) => value switch
    {
        null => null,
        _ when value.GetType() == type || type == typeof(object) => value,
        uint number when type == typeof(bool) => number != 0,
        uint number when type == typeof(int) => unchecked((int)number),
        int number when type == typeof(uint) => unchecked((uint)number),
        StringCollection texts when type == typeof(string[]) => Plain(texts),
        "" when type == typeof(string[]) => Array.Empty<string>(),
        _ => LanguagePrimitives.TryConvertTo(value, type, CultureInfo.InvariantCulture, out var converted) ? converted : null,
    };

    internal static object Plain(object value) => value is StringCollection texts ? texts.Cast<string>().ToArray() : value;

    /// <summary>Returns a value as a script sees it. WMI has text for a reference, and for a time with its minutes ahead of UTC.</summary>
    internal static object? Show(object? value, bool asWmi) => value switch
    {
        DateTime time => asWmi ? time.ToString(WmiTime, CultureInfo.InvariantCulture) + "+000" : time.ToLocalTime(),
        Row reference => asWmi ? reference.Path.ToString() : reference.Show(asWmi),
        PrivateValues properties => properties.Show(asWmi),
        _ => value,
    };

    /// <summary>Reads a time as WMI writes it, or a date with or without a time of day, as UTC. Returns null for other text.</summary>
    internal static DateTime? ReadTime(string text)
    {
        const DateTimeStyles utc = DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal;
        var plain = CultureInfo.InvariantCulture;
        if (text.Length == WmiTime.Length + 4 && DateTime.TryParseExact(text.Remove(WmiTime.Length), WmiTime, plain, utc, out var time)
            && time.Year is > 1 and < 9999 && int.TryParse(text.Remove(0, WmiTime.Length), NumberStyles.Integer, plain, out var minutes))
        {
            return time.AddMinutes(-minutes);
        }

        return DateTime.TryParse(text, plain, utc, out time) ? time : null;
    }
}
