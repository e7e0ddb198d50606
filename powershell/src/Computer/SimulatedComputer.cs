using System;
using System.Linq;
using System.Management.Automation;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>A simulated computer at one moment, as the test interface shows it.</summary>
internal sealed class SimulatedComputer
{
    private const string Command = "a command for another computer";

    private readonly XElement status;

    private SimulatedComputer(string asked) => (AskedName, status) = (asked, Status(asked));

    internal static bool InSession => Variable(Startup.ComputerModule.SessionVariable) != null;

    /// <summary>The state folder of the test, or null.</summary>
    internal static string? StateFolder => TestFolder.Current;

    /// <summary>The name that has led here, which may be that of a cluster or a role.</summary>
    internal string AskedName { get; }

    internal string Name => status.Member("name")!;

    internal string NetBiosName => status.Member("netbiosName")!;

    /// <summary>Tells whether the library simulates the name.</summary>
    internal bool IsKnown => status.Member("known") == "true";

    internal bool IsSimulated => status.Member("simulated") == "true";

    internal string ServiceDisplayName => status.Element("serviceConfig")!.Member("displayName")!;

    internal bool IsServiceRunning => status.Member("service") == "Running";

    internal bool IsServiceStarting => status.Member("starting") == "true";

    internal bool IsShuttingDown => status.Member("shuttingDown") == "true";

    internal bool Answers => status.Member("answers") == "true";

    internal bool IsOff => status.Member("power") == "Off";

    /// <summary>Tells whether it has been switched off or rebooted since this object was read.</summary>
    internal bool HasShutDown => Send("computer status", ("boot", status.Member("boot"))).Member("shutdown") != null;

    internal bool IsLocal => Same(Name, LocalName.Split('.')[0]) || Same(NetBiosName, LocalName);

    /// <summary>Tells whether the real computer supplies what is not simulated. It never does for a remote one.</summary>
    internal bool ExtendsHost => IsLocal && !InSession;

    private static string LocalName => Variable("CLUSAPI_COMPUTER_NAME") ?? Computer.Name;

    private static bool HasChosenName => Variable("CLUSAPI_COMPUTER_NAME") != null || !Same(LocalName, Environment.MachineName.Split('.')[0]);

    /// <summary>Returns null for a real computer. A null name means the local one.</summary>
    internal static SimulatedComputer? Find(string? name)
    {
        var computer = Read(name);
        if (computer.IsKnown || (computer.IsSimulated && computer.IsLocal && HasChosenName)) return computer;
        if (!computer.IsLocal) Status(computer.AskedName, ("connect", Command)); // warns of a name that seems mistyped
        return null;
    }

    internal static SimulatedComputer Read(string? name) => new(Computer.IsMeantBy(name) ? LocalName : name!);

    internal static bool Same(string? a, string? b) => string.Equals(a, b, StringComparison.OrdinalIgnoreCase);

    internal static string? Variable(string name) => TestFolder.Variable(name);

    /// <summary>Returns the items of a further part of its status, as they are now.</summary>
    internal XElement[] Facts(string part) => Status(AskedName, ("with", new[] { part })).Element(part)!.Elements().ToArray();

    /// <summary>Fails if a command from this computer would not arrive.</summary>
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
