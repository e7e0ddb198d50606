using System;
using System.Dynamic;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// An empty object to which a script adds properties. PowerShell silently gives null for any other property, so this records it as missing.
/// </summary>
public sealed class SimulatedObject(string type, string name) : DynamicObject
{
    public override bool TryGetMember(GetMemberBinder binder, out object? result)
    {
        var member = binder.Name.ToUpperInvariant();
        var isOfPowerShell = member is "COUNT" or "LENGTH" || member.StartsWith("PS", StringComparison.Ordinal);
        if (!isOfPowerShell) Gaps.NoteMissing($"{type}.{binder.Name}");
        return base.TryGetMember(binder, out result);
    }

    public override string ToString() => name;
}
