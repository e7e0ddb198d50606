using System;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// What cmdlets of this module write as an error. Its message is the first sentence alone, which scripts compare; the cause
/// is apart from it.
/// </summary>
public sealed class ClusterCmdletException : Exception
{
    public ClusterCmdletException()
    {
    }

    public ClusterCmdletException(string message) : base(message)
    {
    }

    public ClusterCmdletException(string message, Exception innerException) : base(message, innerException)
    {
    }

    internal ClusterCmdletException(string? id, ErrorCategory category, string message, uint code = 0) : base(message)
    {
        Id = id;
        Category = category;
        ErrorCode = unchecked((int)code);
        Cause = code == 0 ? null : Win32.Describe(code);
    }

    /// <summary>The Win32 code that the library answered with, or 0.</summary>
    public int ErrorCode { get; }

    /// <summary>The id that scripts see before the comma; null: the name of the cmdlet.</summary>
    internal string? Id { get; }

    internal ErrorCategory Category { get; }

    /// <summary>What the code means; null without one.</summary>
    internal string? Cause { get; }

    /// <summary>Which object has failed, where and why, as the library tells it; may be null.</summary>
    internal string? Explanation { get; set; }
}
