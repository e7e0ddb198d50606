using System;
using System.Dynamic;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Base object for simulated results, whose properties are added dynamically. It records each access to a missing member for the test's
/// final warning, because PowerShell would silently return null.
/// </summary>
public class SimulatedObject(string type, string name) : DynamicObject
{
    public override bool TryGetMember(GetMemberBinder binder, out object? result)
    {
        NoteMissing(binder.Name);
        return base.TryGetMember(binder, out result);
    }

    public override bool TryInvokeMember(InvokeMemberBinder binder, object?[] args, out object? result)
    {
        NoteMissing(binder.Name);
        return base.TryInvokeMember(binder, args, out result);
    }

    public override string ToString() => name;

    private void NoteMissing(string member)
    {
        var isOfPowerShell = member.ToUpperInvariant() is "COUNT" or "LENGTH" or "FOREACH" or "WHERE" || member.StartsWith("PS", StringComparison.OrdinalIgnoreCase);
        if (!isOfPowerShell) Gaps.NoteMissing($"{type}.{member}");
    }
}
