using System;

namespace Clusapi.Testing;

/// <summary>A test with <see cref="TestClusterOptions.FailOnWarnings"/> has warnings. The message lists them.</summary>
public sealed class ClusterWarningException(string message) : Exception(message);
