using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;

namespace Clusapi.Testing;

public partial class TestCluster
{
    /// <summary>The current local time on the cluster's simulated clock.</summary>
    public DateTime Now => DateTime.Parse(Send("clock show").Member("localTime"), CultureInfo.InvariantCulture);

    /// <summary>Creates a group with a Generic Service of the same name, and brings it online.</summary>
    public void AddGroup(string name, string? owner = null) => AddGroup(name, owner, new Hashtable { [name] = "Generic Service" });

    /// <summary>
    /// Creates a group and brings it online. <paramref name="resources"/> maps the name of each new resource to its type.
    /// </summary>
    public void AddGroup(string name, string? owner, IDictionary resources)
    {
        SetUp("group", "create", "--", name);
        foreach (DictionaryEntry each in resources)
            SetUp("resource", "create", "--placeholders", "--group=" + name, "--type=" + each.Value, "--", each.Key.ToString());
        SetUp(["group", "online", "--wait", "--", name, .. IfAny(owner)]);
    }

    /// <summary>Returns the node that owns a group.</summary>
    public string Owner(string group) => Show("group", group, "owner");

    /// <summary>Returns the state of a group, such as Online or Pending.</summary>
    public string GroupState(string group) => Show("group", group, "state");

    /// <summary>Returns the state of a resource, such as Online or OnlinePending.</summary>
    public string ResourceState(string resource) => Show("resource", resource, "state");

    /// <summary>Returns the state of a node, such as Up or Paused.</summary>
    public string NodeState(string node) => Show("node", node, "state");

    /// <summary>Returns the state of a node, group, resource, network or interface.</summary>
    public string State(string kind, string name) => Show(kind, name, "state");

    /// <summary>
    /// Returns a common property of a cluster object. <paramref name="kind"/> is node, group, resource, network, interface, type or
    /// cluster. For a cluster, <paramref name="name"/> is ignored.
    /// </summary>
    /// <remarks>A number is in decimal, and the strings of a list are on separate lines.</remarks>
    public string Property(string kind, string name, string property) => ReadProperty(kind, name, property);

    /// <summary>Returns a private property of a cluster object. The arguments are those of <see cref="Property"/>.</summary>
    public string PrivateProperty(string kind, string name, string property) => ReadProperty(kind, name, property, "--private");

    /// <summary>Waits until a cluster object reaches a state, by default Online or Up, as "clusctl wait" does.</summary>
    public void Wait(string kind, string name, string? state = null, WaitOptions? options = null)
    {
        if (options is { IsOnSetEmpty: true }) Warn("On names no node, so the wait accepts any owner.");
        Run(["wait", kind, .. (options ?? new()).Arguments(), "--", name, .. IfAny(state)]);
    }

    /// <summary>Waits until no group is pending, moving or about to be restarted.</summary>
    public void Settle() => Run("wait", "settled");

    /// <summary>Waits until no group is pending, moving or about to be restarted, with this timeout instead of one minute.</summary>
    public void Settle(int timeoutMs) => Run("wait", "settled", "--timeout=" + Json.Write(timeoutMs));

    /// <summary>Returns an object that controls the simulated computer with this name. The computer need not exist yet.</summary>
    public TestComputer Computer(string name) => new(this, name);

    /// <summary>
    /// Creates or deletes a leftover, enabled computer account in the simulated domain. Such an account prevents the creation of a cluster
    /// with that name.
    /// </summary>
    public void ComputerAccount(string name, bool delete = false) => Send("computer account", ("name", name), ("delete", delete));

    /// <summary>Starts a program in the background on a simulated computer, as "clusctl exec" does.</summary>
    public Agent Start(string computer, params string[] command)
    {
        NativeEnvironment.UpdateAll();
        hasAgents = true;
        return new(this, (int)Send("agent start", ("computer", computer), ("command", command)).Element("number"));
    }

    /// <summary>Simulates the sudden failure of a node and everything on it.</summary>
    public void NodeDown(string node) => Send("node down", ("node", node));

    /// <summary>Starts a node that is down, so that it rejoins the cluster.</summary>
    public void NodeUp(string node, bool clearQuarantine = false) => Send("node up", ("node", node), ("clearQuarantine", clearQuarantine));

    /// <summary>Simulates a network partition that cuts these nodes off from the other nodes.</summary>
    public void Split(params string[] nodes) => Send("cluster split", ("nodes", nodes));

    /// <summary>Ends the network partition that <see cref="Split"/> has created.</summary>
    public void Heal() => Send("cluster heal");

    /// <summary>Fails enough nodes to lose quorum.</summary>
    public void CutQuorum() => Send("quorum cut");

    /// <summary>Restores quorum by starting all nodes that are down.</summary>
    public void RestoreQuorum() => Send("quorum restore");

    /// <summary>Fails a resource once.</summary>
    public void FailResource(string resource) => SetUp("resource", "fail", "--", resource);

    /// <summary>Injects a fault that affects every program that uses the cluster.</summary>
    public Fault AddFault(FaultOptions options) => new(this, (int)Send("fault add", options.Arguments()).Element("number"));

    /// <summary>Advances the cluster's simulated clock. Timers that become due expire in order.</summary>
    public void Advance(TimeSpan duration) => AdvanceBy(duration);

    /// <summary>Advances the cluster's simulated clock by a duration such as 500ms, 30s, 15m, 6h or 2d.</summary>
    public void Advance(string duration) => AdvanceBy(duration);

    /// <summary>
    /// Catches a duration without a unit, which PowerShell would otherwise silently convert to ticks. Do not call this overload.
    /// </summary>
    [Obsolete(Durations.NeedsUnit, error: true)]
    public void Advance(double duration) => AdvanceBy(duration);

    /// <summary>Advances the cluster's simulated clock to the next occurrence of a local time of day, such as "02:00".</summary>
    public void AdvanceUntil(string timeOfDay) => Send("clock advance", ("until", timeOfDay));

    /// <summary>
    /// Keeps the next start or stop of a resource pending, until <see cref="Release"/> is called or the resource's PendingTimeout expires.
    /// </summary>
    public void Hold(string resource, ResourceStep at = ResourceStep.Start) =>
        Send("resource hold", ("resource", resource), ("at", at.ToString()));

    /// <summary>Completes a resource operation that <see cref="Hold"/> keeps pending, with success or with a Win32 error.</summary>
    public void Release(string resource, int error = 0) => Send("resource release", ("resource", resource), ("error", (uint)error));

    /// <summary>Returns the current position in the record of API calls. Pass it to <see cref="Calls"/> to get only later calls.</summary>
    public long Mark() => (long)Send("calls mark").Element("mark");

    /// <summary>
    /// Returns the recorded API calls of all processes, optionally only those after a <see cref="Mark"/>, or those of one function and its
    /// Ex variants.
    /// </summary>
    public IReadOnlyList<RecordedCall> Calls(string? function = null, long since = 0) =>
        Send("calls list", ("function", string.IsNullOrEmpty(function) ? null : function), ("since", since))
            .Elements().Select(each => new RecordedCall(each)).ToList();

    /// <summary>Returns the recorded API calls that changed something, optionally only those after a <see cref="Mark"/>.</summary>
    public IReadOnlyList<RecordedCall> Changes(long since = 0) =>
        Send("calls list", ("changes", true), ("since", since)).Elements().Select(each => new RecordedCall(each)).ToList();

    private string ReadProperty(string kind, string name, string property, params string[] switches)
    {
        string[] names = kind == "cluster" ? [property] : [name, property];
        var value = Json.Read(Run(["--json", kind, "get", .. switches, "--", .. names])).Elements().Single();
        return value.HasElements ? string.Join("\n", value.Elements().Select(each => each.Value)) : value.Value;
    }

    private void AdvanceBy(object duration) => Send("clock advance", ("ms", Durations.Milliseconds(duration)));

    // Returns an optional argument as a list of zero or one items. An empty string, PowerShell's form of $null here, counts as omitted.
    private static string[] IfAny(string? argument) => string.IsNullOrEmpty(argument) ? [] : [argument!];

    private string Show(string kind, string name, string member) =>
        (Send("test state", ("kind", kind), ("name", name)) is { HasElements: true } stored ? stored : Json.Read(Run("--json", kind, "show", "--", name)))
        .Member(member)!;
}
