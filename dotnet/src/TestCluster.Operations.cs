using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;

namespace Clusapi.Testing;

public partial class TestCluster
{
    /// <summary>The local time of the cluster.</summary>
    public DateTime Now => DateTime.Parse(Send("clock show").Member("localTime"), CultureInfo.InvariantCulture);

    /// <summary>Creates a group with a Generic Service of the same name, and brings it online.</summary>
    public void AddGroup(string name, string? owner = null) => AddGroup(name, owner, new Hashtable { [name] = "Generic Service" });

    /// <summary>Creates a group with these resources, which map names to types, and brings it online.</summary>
    public void AddGroup(string name, string? owner, IDictionary resources)
    {
        SetUp("group", "create", "--", name);
        foreach (DictionaryEntry each in resources)
            SetUp("resource", "create", "--placeholders", "--group=" + name, "--type=" + each.Value, "--", each.Key.ToString());
        SetUp(["group", "online", "--wait", "--", name, .. IfAny(owner)]);
    }

    /// <summary>Returns the node that owns a group.</summary>
    public string Owner(string group) => Show("group", group, "owner");

    /// <summary>Returns a state such as Online or Pending.</summary>
    public string GroupState(string group) => Show("group", group, "state");

    /// <summary>Returns a state such as Online or OnlinePending.</summary>
    public string ResourceState(string resource) => Show("resource", resource, "state");

    /// <summary>Returns a state such as Up or Paused.</summary>
    public string NodeState(string node) => Show("node", node, "state");

    /// <summary>Returns the state of a node, group, resource, network or interface.</summary>
    public string State(string kind, string name) => Show(kind, name, "state");

    /// <summary>Returns a common property of such an object, of a "type", or of the "cluster", for which the name is ignored.</summary>
    /// <remarks>A number is in decimal, and the strings of a list are on separate lines.</remarks>
    public string Property(string kind, string name, string property) => ReadProperty(kind, name, property);

    /// <summary>The same for a private property.</summary>
    public string PrivateProperty(string kind, string name, string property) => ReadProperty(kind, name, property, "--private");

    /// <summary>Waits until such an object has a state, as "clusctl wait" does. The default is Online or Up.</summary>
    public void Wait(string kind, string name, string? state = null, WaitOptions? options = null)
    {
        if (options is { IsOnSetEmpty: true }) Warn("On names no node, so the wait accepts any owner.");
        Run(["wait", kind, .. (options ?? new()).Arguments(), "--", name, .. IfAny(state)]);
    }

    /// <summary>Waits until no group is pending, moving or about to be restarted.</summary>
    public void Settle() => Run("wait", "settled");

    /// <summary>The same, with another timeout than a minute.</summary>
    public void Settle(int timeoutMs) => Run("wait", "settled", "--timeout=" + Json.Write(timeoutMs));

    /// <summary>Returns a simulated computer, which need not exist yet.</summary>
    public TestComputer Computer(string name) => new(this, name);

    /// <summary>Leaves an enabled computer account behind, which blocks a new cluster of that name, or deletes it.</summary>
    public void ComputerAccount(string name, bool delete = false) => Send("computer account", ("name", name), ("delete", delete));

    /// <summary>Starts a program in the background on a simulated computer, as "clusctl exec" does.</summary>
    public Agent Start(string computer, params string[] command)
    {
        NativeEnvironment.UpdateAll();
        hasAgents = true;
        return new(this, (int)Send("agent start", ("computer", computer), ("command", command)).Element("number"));
    }

    /// <summary>Fails a node and everything on it.</summary>
    public void NodeDown(string node) => Send("node down", ("node", node));

    /// <summary>Brings a node back.</summary>
    public void NodeUp(string node, bool clearQuarantine = false) => Send("node up", ("node", node), ("clearQuarantine", clearQuarantine));

    /// <summary>Cuts these nodes off from the others.</summary>
    public void Split(params string[] nodes) => Send("cluster split", ("nodes", nodes));

    /// <summary>Ends a split.</summary>
    public void Heal() => Send("cluster heal");

    /// <summary>Fails enough nodes to lose quorum.</summary>
    public void CutQuorum() => Send("quorum cut");

    /// <summary>Brings all nodes back.</summary>
    public void RestoreQuorum() => Send("quorum restore");

    /// <summary>Fails a resource once.</summary>
    public void FailResource(string resource) => SetUp("resource", "fail", "--", resource);

    /// <summary>Stores a fault for all programs.</summary>
    public Fault AddFault(FaultOptions options) => new(this, (int)Send("fault add", options.Arguments(Milliseconds)).Element("number"));

    /// <summary>Advances the clock. All timers expire in order.</summary>
    public void Advance(TimeSpan duration) => AdvanceBy(duration);

    /// <summary>Advances the clock by a duration such as 500ms, 30s, 15m, 6h or 2d.</summary>
    public void Advance(string duration) => AdvanceBy(duration);

    /// <summary>Without this overload, PowerShell would take a number for ticks without a warning.</summary>
    [Obsolete(Durations.NeedsUnit, error: true)]
    public void Advance(double duration) => AdvanceBy((long)duration);

    /// <summary>Advances the clock to the next such local time, such as "02:00".</summary>
    public void AdvanceUntil(string timeOfDay) => Send("clock advance", ("until", timeOfDay));

    /// <summary>Keeps the next start or stop of a resource pending, until <see cref="Release"/> or its PendingTimeout.</summary>
    public void Hold(string resource, ResourceStep at = ResourceStep.Start) =>
        Send("resource hold", ("resource", resource), ("at", at.ToString()));

    /// <summary>Completes the pending operation of a resource, with success or with a Win32 code.</summary>
    public void Release(string resource, int error = 0) => Send("resource release", ("resource", resource), ("error", (uint)error));

    /// <summary>Returns the present position among the calls.</summary>
    public long Mark() => (long)Send("calls mark").Element("mark");

    /// <summary>Returns the calls of all processes since a mark. The name of a function includes its Ex forms.</summary>
    public IReadOnlyList<RecordedCall> Calls(string? function = null, long since = 0) =>
        Send("calls list", ("function", string.IsNullOrEmpty(function) ? null : function), ("since", since))
            .Elements().Select(each => new RecordedCall(each)).ToList();

    /// <summary>Returns those of <see cref="Calls"/> that changed something.</summary>
    public IReadOnlyList<RecordedCall> Changes(long since = 0) =>
        Send("calls list", ("changes", true), ("since", since)).Elements().Select(each => new RecordedCall(each)).ToList();

    private string ReadProperty(string kind, string name, string property, params string[] switches)
    {
        string[] names = kind == "cluster" ? [property] : [name, property];
        var value = Json.Read(Run(["--json", kind, "get", .. switches, "--", .. names])).Elements().Single();
        return value.HasElements ? string.Join("\n", value.Elements().Select(each => each.Value)) : value.Value;
    }

    private void AdvanceBy(object duration) => Send("clock advance", ("ms", Milliseconds(duration)));

    private long Milliseconds(object duration) =>
        Durations.Milliseconds(duration, () => Send("strict check", ("rule", "bare-duration")).Member("selected") == "true", Warn);

    // PowerShell passes $null as an empty string.
    private static string[] IfAny(string? argument) => string.IsNullOrEmpty(argument) ? [] : [argument!];

    private string Show(string kind, string name, string member) =>
        (Send("test state", ("kind", kind), ("name", name)) is { HasElements: true } stored ? stored : Json.Read(Run("--json", kind, "show", "--", name)))
        .Member(member)!;
}
