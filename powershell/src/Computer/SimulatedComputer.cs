using System;
using System.Collections;
using System.Linq;
using System.Management.Automation;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>A snapshot of a simulated computer's status, with methods that send requests to that computer.</summary>
internal sealed class SimulatedComputer
{
    private const string Command = "a command for another computer";
    private const int BadNetworkPath = 53;

    private static readonly string[] TargetParameters = ["ComputerName", "HostName", "ConnectionUri", "SSHConnection", "CimSession"];

    private readonly XElement status;

    private SimulatedComputer(string asked) => (AskedName, status) = (asked, Status(asked));

    internal static bool InSession => HostCommands.InSession;

    /// <summary>The folder in which the running test's simulated clusters are stored, or null outside a test.</summary>
    internal static string? StateFolder => TestFolder.Current;

    /// <summary>
    /// The name by which the computer was looked up. It can be the network name of a cluster or role that the computer hosts.
    /// </summary>
    internal string AskedName { get; }

    internal string Name => status.Member("name")!;

    internal string NetBiosName => status.Member("netbiosName")!;

    /// <summary>
    /// Whether the name belongs to a simulated computer, cluster or role, so that requests must not go to the real network.
    /// </summary>
    internal bool IsKnown => status.Member("known") == "true";

    internal bool IsSimulated => status.Member("simulated") == "true";

    internal string ServiceDisplayName => status.Element("serviceConfig")!.Member("displayName")!;

    internal bool IsServiceRunning => status.Member("service") == "Running";

    internal bool IsServiceStarting => status.Member("starting") == "true";

    internal bool IsShuttingDown => status.Member("shuttingDown") == "true";

    internal bool Answers => status.Member("answers") == "true";

    internal bool IsOff => status.Member("power") == "Off";

    /// <summary>Whether the computer has been switched off or rebooted since this snapshot was taken.</summary>
    internal bool HasShutDown => Send("computer status", ("boot", status.Member("boot"))).Member("shutdown") != null;

    internal bool IsLocal => Same(Name, Computer.OwnName.Split('.')[0]) || Same(NetBiosName, Computer.OwnName);

    /// <summary>
    /// Whether queries that are not simulated may fall back to the real machine. True only for the local computer, outside remote sessions.
    /// </summary>
    internal bool ExtendsHost => IsLocal && !InSession;

    private static bool HasChosenName => Variable("CLUSAPI_COMPUTER_NAME") != null || !Same(Computer.OwnName, Environment.MachineName.Split('.')[0]);

    /// <summary>
    /// Returns the simulated computer that answers to a name, or null if the name is a real computer's. A null name means the local
    /// computer.
    /// </summary>
    internal static SimulatedComputer? Find(string? name)
    {
        var computer = Read(name);
        if (computer.IsKnown || (computer.IsSimulated && computer.IsLocal && HasChosenName)) return computer;
        // This request makes the library record a warning if the unknown name looks like a misspelled simulated name.
        if (!computer.IsLocal) Status(computer.AskedName, ("connect", Command));
        return null;
    }

    /// <summary>
    /// Throws if a call that is about to be forwarded to a built-in cmdlet names a real remote computer that a test may not contact.
    /// </summary>
    internal static void RefuseRealComputers(Hashtable parameters)
    {
        var given = TargetParameters.SelectMany(name => parameters[name] as object[] ?? [parameters[name]]);
        foreach (var name in given.Select(NameIn).OfType<string>().Where(name => !Computer.IsMeantBy(name)))
        {
            if (Read(name) is { IsKnown: false, IsLocal: false } other && !Same(other.NetBiosName, Environment.MachineName)) RefuseInTest(name);
        }
    }

    /// <summary>Throws ERROR_BAD_NETPATH during a test, unless CLUSAPI_ALLOW_ON_HOST lists the real computer <paramref name="name"/>.</summary>
    internal static void RefuseInTest(string name)
    {
        if (StateFolder is null || HostCommands.IsAllowed(name, name) || !Read(null).IsSimulated) return;
        Gaps.NoteMissing($"computer {name}");
        throw new ClusterCmdletException("ComputerNotSimulated", ErrorCategory.ObjectNotFound,
            $"The network path was not found. {name} is not a simulated computer. Describe it with \"clusctl computer set\", " +
            $"or allow it with {HostCommands.AllowVariable}={name}.", BadNetworkPath);
    }

    /// <summary>Returns the computer's name in an argument such as -ComputerName, -HostName or -ConnectionUri, or null.</summary>
    internal static string? NameIn(object? argument) => ((argument as PSObject)?.BaseObject ?? argument) switch
    {
        Uri uri => uri.IsAbsoluteUri ? uri.DnsSafeHost : $"{uri}",
        IDictionary connection => NameIn(connection["HostName"] ?? connection["ComputerName"]),
        string text => text.Split('@').Last(),
        _ => null,
    };

    internal static SimulatedComputer Read(string? name) => new(Computer.IsMeantBy(name) ? Computer.OwnName : name!);

    internal static bool Same(string? a, string? b) => string.Equals(a, b, StringComparison.OrdinalIgnoreCase);

    internal static string? Variable(string name) => TestFolder.Variable(name);

    /// <summary>Queries one of the computer's current lists, such as "services", "features" or "addresses".</summary>
    internal XElement[] Facts(string part) => Status(AskedName, ("with", new[] { part })).Element(part)!.Elements().ToArray();

    /// <summary>
    /// Throws "The RPC server is unavailable" if the simulated computer cannot be reached from the local one. Otherwise returns this
    /// object.
    /// </summary>
    internal SimulatedComputer Reach(string? errorId = null)
    {
        try
        {
            if (IsKnown) Status(AskedName, ("connect", Command));
            return this;
        }
        catch (ClusterCmdletException failure) when (failure.Code == Win32.ServerUnavailable)
        {
            throw new ClusterCmdletException(errorId, ErrorCategory.ConnectionError, $"The RPC server is unavailable. {failure.Message}", failure.Code);
        }
    }

    internal void SetService(bool runs) => Send("computer service", ("running", runs));

    internal XElement Send(string operation, params (string Name, object? Value)[] arguments) =>
        TestInterface.AsThisComputer(() => TestInterface.Send(string.Empty, operation, [.. arguments, ("name", Name)]));

    private static XElement Status(string name, params (string, object?)[] arguments) =>
        TestInterface.AsThisComputer(() => TestInterface.Send(string.Empty, "computer status", [.. arguments, ("name", name)]));
}
