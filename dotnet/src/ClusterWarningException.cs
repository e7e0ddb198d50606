using System;

namespace Clusapi.Testing;

/// <summary>
/// Thrown at the end of a test that caused warnings, if <see cref="TestClusterOptions.FailOnWarnings"/> is set. The message lists the
/// warnings.
/// </summary>
public sealed class ClusterWarningException(string message) : Exception(message);
