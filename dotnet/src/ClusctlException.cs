using System;

namespace Clusapi.Testing;

/// <summary>Thrown when a clusctl command fails. The message is the command's error output.</summary>
public sealed class ClusctlException(int exitCode, string message) : Exception(message)
{
    /// <summary>The exit code of clusctl, such as 1 for an error, 2 for a timeout, or 64 for an invalid command line.</summary>
    public int ExitCode { get; } = exitCode;
}
