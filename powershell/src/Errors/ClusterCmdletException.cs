using System;
using System.ComponentModel;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// What cmdlets of this module write as an error. Its message is the first sentence alone, which scripts compare; the cause
/// is in the inner exception.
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

    internal ClusterCmdletException(string? id, ErrorCategory category, string message, uint code = 0, string? explanation = null)
        : base(message, code == 0 ? null : new Win32Exception(unchecked((int)code), $"{Win32.Describe(code)} {explanation}".TrimEnd()))
    {
        Id = id;
        Category = category;
        Code = code;
        Explanation = explanation;
        if (code != 0) HResult = ToHResult(code);
        ErrorCode = code != 0 && StrictMode.Selects("cmdlet-error-code") ? HResult : unchecked((int)code);
        Cause = code == 0 ? null : Win32.Describe(code);
    }

    /// <summary>The Win32 code that the library answered with, or 0. In strict mode it is an HRESULT, as on Windows.</summary>
    public int ErrorCode { get; private set; }

    /// <summary>The Win32 code in either mode.</summary>
    internal uint Code { get; }

    /// <summary>The id that scripts see before the comma; null: the name of the cmdlet.</summary>
    internal string? Id { get; }

    internal ErrorCategory Category { get; }

    /// <summary>The step that failed, which Windows prints between the message and the cause; may be null.</summary>
    internal string? Step { get; set; }

    /// <summary>What the code means; null without one.</summary>
    internal string? Cause { get; }

    /// <summary>Which object has failed, where and why, as the library tells it; may be null.</summary>
    internal string? Explanation { get; }

    /// <summary>
    /// Gives an error that a cmdlet has found itself the code that the API has for the condition, and returns the error.
    /// Outside strict mode ErrorCode stays 0, which released scripts may compare.
    /// </summary>
    internal ClusterCmdletException WithStrictCode(uint code)
    {
        if (code != 0 && StrictMode.Selects("cmdlet-error-code")) ErrorCode = HResult = ToHResult(code);
        return this;
    }

    private static int ToHResult(uint code) => unchecked((int)(code > ushort.MaxValue ? code : 0x80070000 | code));
}
