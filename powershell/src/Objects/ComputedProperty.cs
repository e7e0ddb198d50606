using System;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>A property that is computed at each read, until a script assigns it. Unlike a script property, it works in any runspace.</summary>
internal sealed class ComputedProperty(string name, Func<object?> read) : PSNoteProperty(name, null)
{
    public override object? Value { get => read(); set => read = () => value; }

    public override string TypeNameOfValue => typeof(object).FullName;

    public override PSMemberInfo Copy() => new ComputedProperty(Name, read);

    /// <summary>Get-Member calls it, and must not count as a read.</summary>
    public override string ToString() => $"object {Name}";
}
