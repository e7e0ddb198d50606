using System;
using System.Collections.Generic;

namespace Clusapi.Testing;

/// <summary>Describes a <see cref="TestCluster"/>. A setting that is null keeps the value of its environment variable.</summary>
public sealed class TestClusterOptions
{
    /// <summary>The name of the cluster. The default is that of the file, or C1.</summary>
    public string? Name { get; set; }

    /// <summary>The default is N1, N2 and N3. An empty list creates no cluster.</summary>
    public IReadOnlyList<string>? Nodes { get; set; }

    /// <summary>The addresses of the cluster, such as 10.0.0.10/24.</summary>
    public IReadOnlyList<string> Addresses { get; set; } = [];

    /// <summary>A cluster file, instead of nodes and addresses.</summary>
    public string? File { get; set; }

    /// <summary>Whether operations complete before their call returns.</summary>
    public bool? Instant { get; set; }

    /// <summary>Whether calls fail as on Windows, instead of warning.</summary>
    public bool? Strict { get; set; }

    /// <summary>The release of Windows Server, such as 2019.</summary>
    public string? Release { get; set; }

    /// <summary>The node on which this process and its children run.</summary>
    public string? ComputerName { get; set; }

    /// <summary>Descriptions by name, as for <see cref="TestComputer.Set"/>. The computers exist before the cluster is created.</summary>
    public IDictionary<string, object> Computers { get; } = new Dictionary<string, object>();

    /// <summary>The keys of a configuration file, instead of CLUSAPI_CONFIG. They are a dictionary, or JSON.</summary>
    public object? Config { get; set; }

    /// <summary>Whether Dispose throws a <see cref="ClusterWarningException"/> if there was a warning.</summary>
    public bool FailOnWarnings { get; set; }

    /// <summary>Whether the cluster gets its disks, a witness and sites, as with New-Cluster.</summary>
    public bool WindowsDefaults { get; set; }

    /// <summary>Further environment variables for the time of the test, such as CLUSAPI_CONFIG or CLUSAPI_ACCOUNT.</summary>
    public IDictionary<string, string?> Environment { get; } = new Dictionary<string, string?>();

    /// <summary>Receives each warning and the log of a failed test, such as ITestOutputHelper.WriteLine. The default is standard error.</summary>
    public Action<string>? Output { get; set; }

    /// <summary>How long another TestCluster may stay unused before this one stops waiting for it.</summary>
    public TimeSpan IdleTimeout { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>Receives the log of a failed test instead of <see cref="Output"/>.</summary>
    internal Action<string>? FailureOutput { get; set; }

    internal Dictionary<string, string?> Variables()
    {
        if (File != null && Nodes != null) throw new ArgumentException("Give either File or Nodes.");
        if (Addresses.Count > 0 && (File != null || Nodes?.Count == 0)) throw new ArgumentException("Addresses need Nodes.");
        if (Environment.ContainsKey("CLUSAPI_STATE_DIR")) throw new ArgumentException("A TestCluster sets CLUSAPI_STATE_DIR itself.");
        var all = new Dictionary<string, string?>(Environment);
        if (Instant is { } instant) all["CLUSAPI_INSTANT"] = instant ? "1" : "0";
        if (Strict is { } strict) all["CLUSAPI_STRICT"] = strict ? "1" : "0";
        if (Release != null) all["CLUSAPI_RELEASE"] = Release;
        if (ComputerName != null) all["CLUSAPI_COMPUTER_NAME"] = ComputerName;
        if (Config != null) all["CLUSAPI_CONFIG"] = null;
        return all;
    }
}
