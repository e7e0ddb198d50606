using System;
using System.ComponentModel;
using System.Diagnostics;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Adds properties that Windows has but the simulation lacks. Each is null, and reading it is recorded for the test's final warning.
/// Serializing an object for a session or job does not count as reading. Instead, a type name carries the list of properties to the
/// receiver, where this converter makes the copy record its own reads.
/// </summary>
[TypeConverter(typeof(UnsimulatedProperties))]
public sealed class UnsimulatedProperties : PSTypeConverter
{
    private const string Marker = "PartlySimulated", Received = "Deserialized." + Marker;

    public static void AddTo(PSObject target, string type, string[] names)
    {
        target.TypeNames.Add(Marker);
        target.TypeNames.Add(string.Join(" ", [Marker, type, .. names]));
        AddProperties(target, type, names);
    }

    public override bool CanConvertFrom(object sourceValue, Type destinationType) => true;

    public override object ConvertFrom(object sourceValue, Type destinationType, IFormatProvider formatProvider, bool ignoreCase) =>
        ConvertFrom(PSObject.AsPSObject(sourceValue), destinationType, formatProvider, ignoreCase);

    public override object ConvertFrom(PSObject sourceValue, Type destinationType, IFormatProvider formatProvider, bool ignoreCase)
    {
        var words = sourceValue.TypeNames.First(each => each.Contains(Marker + ' ')).Split(' ');
        var copy = new PSObject(new SimulatedObject(words[1], sourceValue.ToString()));
        copy.TypeNames.Clear();
        // Copy the type names, but drop "Deserialized." from the marker, whose type data would hide the default display properties.
        foreach (var each in sourceValue.TypeNames) copy.TypeNames.Add(each == Received ? Marker : each);
        foreach (var each in sourceValue.Properties) copy.Properties.Add(new PSNoteProperty(each.Name, each.Value));
        AddProperties(copy, words[1], [.. words.Skip(2).Where(name => sourceValue.Properties[name]?.Value is null)]);
        return copy;
    }

    public override bool CanConvertTo(object sourceValue, Type destinationType) => false;

    public override object ConvertTo(object sourceValue, Type destinationType, IFormatProvider formatProvider, bool ignoreCase) => throw new NotSupportedException();

    /// <summary>
    /// Registers this converter in a type table, so that objects deserialized from another process still record reads of unsimulated
    /// properties.
    /// </summary>
    internal static TypeTable Register(TypeTable types)
    {
        types.AddType(new TypeData(Received) { TargetTypeForDeserialization = typeof(UnsimulatedProperties), IsOverride = true });
        return types;
    }

    private static void AddProperties(PSObject target, string type, string[] names)
    {
        var displayed = target.Properties.Select(each => each.Name).Except(names).ToArray();
        target.Members.Add(new PSMemberSet("PSStandardMembers", [new PSPropertySet("DefaultDisplayPropertySet", displayed)]));
        foreach (var name in names)
        {
            target.Properties.Add(new ComputedProperty(name, () =>
            {
                if (!IsLeavingProcess) Gaps.NoteMissing($"{type}.{name}");
                return null;
            }));
        }
    }

    private static bool IsLeavingProcess => new StackTrace().GetFrames().Any(each => each.GetMethod()?.DeclaringType?.Name == "Fragmentor");
}
