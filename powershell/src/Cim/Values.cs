using System;
using System.Globalization;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>Values are plain: numbers, texts and arrays of them, never an enumeration of the module.</summary>
internal static class Values
{
    private const string WmiTime = "yyyyMMddHHmmss.ffffff'+000'";

    /// <summary>Returns a value as a script sees it. WMI has text for a reference, and for a time with its minutes ahead of UTC.</summary>
    internal static object? Show(object? value, bool asWmi) => value switch
    {
        DateTime time => asWmi ? time.ToString(WmiTime, CultureInfo.InvariantCulture) : time.ToLocalTime(),
        Row[] rows => Array.ConvertAll(rows, row => row.Show(asWmi)),
        Row reference => asWmi ? reference.Path : reference.Show(asWmi),
        EmbeddedValues properties => properties.Show(asWmi),
        _ => value,
    };

    internal static DateTime ReadTime(string text) =>
        DateTime.SpecifyKind(DateTime.ParseExact(text, WmiTime, CultureInfo.InvariantCulture), DateTimeKind.Utc);
}
