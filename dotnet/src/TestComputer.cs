namespace Clusapi.Testing;

/// <summary>A simulated computer, whether or not it is a node.</summary>
public sealed class TestComputer
{
    private readonly TestCluster cluster;

    internal TestComputer(TestCluster cluster, string name) => (this.cluster, Name) = (cluster, name);

    /// <summary>Its name.</summary>
    public string Name { get; }

    /// <summary>Returns what "clusctl computer show --json" prints.</summary>
    public string Show() => Request("show");

    /// <summary>Changes the given keys of a cluster file, such as domain or feature. They are a dictionary, or JSON.</summary>
    public void Set(object description) => Request("set", description);

    /// <summary>Cuts its power.</summary>
    public void Off() => Request("off");

    /// <summary>Switches it on.</summary>
    public void On() => Request("on");

    /// <summary>Reboots it.</summary>
    public void Reboot() => Request("reboot");

    /// <summary>Makes it forget its cluster, which still lists the node. The description is that of <see cref="Set"/>.</summary>
    public void Reinstall(object? description = null) => Request("reinstall", description);

    /// <summary>Deletes its cluster configuration, as Clear-ClusterNode does.</summary>
    public void Clear() => Request("clear");

    private string Request(string verb, object? description = null)
    {
        var members = Json.ObjectText(description ?? "{}").Substring(1).TrimStart();
        return cluster.Request("computer " + verb, "{\"name\":" + Json.Write(Name) + (members == "}" ? "" : ",") + members);
    }
}
