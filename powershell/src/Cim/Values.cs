using System;
using System.Globalization;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>
/// Converts CIM property values for scripts. Numbers stay plain numbers, and never become the cluster module's enumerations.
/// </summary>
internal static class Values
{
    private const string WmiTime = "yyyyMMddHHmmss.ffffff'+000'";

    /// <summary>Converts a CIM value to the form that a script expects. In WMI form, references and times become strings.</summary>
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
