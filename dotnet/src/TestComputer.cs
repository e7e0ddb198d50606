namespace Clusapi.Testing;

/// <summary>Controls a simulated computer in a test. The computer need not be a cluster node.</summary>
public sealed class TestComputer
{
    private readonly TestCluster cluster;

    internal TestComputer(TestCluster cluster, string name) => (this.cluster, Name) = (cluster, name);

    /// <summary>The computer's name.</summary>
    public string Name { get; }

    /// <summary>Returns the computer's settings and state as JSON, as "clusctl computer show --json" prints them.</summary>
    public string Show() => Request("show");

    /// <summary>
    /// Changes the computer's settings, such as domain or feature. Pass a dictionary or JSON text, with the keys of a cluster file.
    /// </summary>
    public void Set(object description) => Request("set", description);

    /// <summary>Simulates a power loss of the computer.</summary>
    public void Off() => Request("off");

    /// <summary>Switches the computer on.</summary>
    public void On() => Request("on");

    /// <summary>Reboots the computer.</summary>
    public void Reboot() => Request("reboot");

    /// <summary>
    /// Simulates reinstalling Windows: the computer loses its cluster configuration, but the cluster still lists the node.
    /// <paramref name="description"/> changes settings, as in <see cref="Set"/>.
    /// </summary>
    public void Reinstall(object? description = null) => Request("reinstall", description);

    /// <summary>Deletes the computer's cluster configuration, as Clear-ClusterNode does.</summary>
    public void Clear() => Request("clear");

    private string Request(string verb, object? description = null)
    {
        var members = Json.ObjectText(description ?? "{}").Substring(1).TrimStart();
        return cluster.Request("computer " + verb, "{\"name\":" + Json.Write(Name) + (members == "}" ? "" : ",") + members);
    }
}
