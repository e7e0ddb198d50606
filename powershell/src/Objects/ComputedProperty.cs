using System;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// A PowerShell property that is computed at each read, until a script assigns a value. Unlike a script property, it works in any runspace.
/// </summary>
internal sealed class ComputedProperty(string name, Func<object?> read) : PSNoteProperty(name, null)
{
    public override object? Value { get => read(); set => read = () => value; }

    public override string TypeNameOfValue => typeof(object).FullName;

    public override PSMemberInfo Copy() => new ComputedProperty(Name, read);

    /// <summary>
    /// Describes the property without evaluating it, because Get-Member calls this method, and must not trigger the getter's side effects.
    /// </summary>
    public override string ToString() => $"object {Name}";
}
