using System;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// The account of an access rule. Microsoft's module returns an NTAccount, which cannot be created on Linux, and which would
/// ask a real domain about a simulated account.
/// </summary>
public sealed class ClusterAccount
{
    internal ClusterAccount(string name) => Value = name;

    public string Value { get; }

    public override string ToString() => Value;

    public override bool Equals(object? obj) => string.Equals(Value, obj?.ToString(), StringComparison.OrdinalIgnoreCase);

    public override int GetHashCode() => StringComparer.OrdinalIgnoreCase.GetHashCode(Value);
}
