using System;

namespace Clusapi.Testing;

/// <summary>A command of clusctl has failed. The message is its error output.</summary>
public sealed class ClusctlException(int exitCode, string message) : Exception(message)
{
    /// <summary>The exit code: 1 for an error, 2 for a timeout, 64 for wrong usage.</summary>
    public int ExitCode { get; } = exitCode;
}
