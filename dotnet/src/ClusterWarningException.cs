using System;

namespace Clusapi.Testing;

/// <summary>
/// Thrown at the end of a test that caused warnings, if <see cref="TestClusterOptions.FailOnWarnings"/> is set. The message lists the
/// warnings. If the test had thrown an exception, which this one may replace, that is the inner exception.
/// </summary>
public sealed class ClusterWarningException : Exception
{
    /// <summary>Creates the exception with a message.</summary>
    public ClusterWarningException(string message)
        : base(message)
    {
    }

    internal ClusterWarningException(string message, Exception? thrownByTest)
        : base(message, thrownByTest)
    {
    }
}
