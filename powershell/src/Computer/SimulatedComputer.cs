using System;
using System.Linq;
using System.Management.Automation;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>A simulated computer at one moment, as the test interface shows it.</summary>
internal sealed class SimulatedComputer
{
    private readonly XElement status;

    private SimulatedComputer(XElement status) => this.status = status;

    internal static bool InSession => Variable(Startup.ComputerModule.SessionVariable) != null;

    internal string Name => status.Member("name")!;

    internal string NetBiosName => status.Member("netbiosName")!;

    internal string? Domain => status.Member("domain");

    /// <summary>Tells whether it is a node or has a description.</summary>
    internal bool IsKnown => status.Member("known") == "true";

    internal bool IsSimulated => status.Member("simulated") == "true";

    internal bool HasFeature => status.Member("service") != "Missing";

    internal bool IsServiceDisabled => status.Member("service") == "Disabled";

    internal bool IsServiceRunning => status.Member("service") == "Running";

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
        var isImplied = (computer.IsLocal && HasChosenName) || FormerNodes.Contains(computer.Name);
        return computer.IsKnown || (computer.IsSimulated && isImplied) ? computer : null;
    }

    internal static SimulatedComputer Read(string? name) =>
        new(TestInterface.Send(string.Empty, "computer status", ("name", Computer.IsMeantBy(name) ? LocalName : name)));

    internal static bool Same(string? a, string? b) => string.Equals(a, b, StringComparison.OrdinalIgnoreCase);

    internal static string? Variable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    internal string ServiceSetting(string name) => status.Element("serviceConfig")!.Member(name)!;

    /// <summary>Fails if the computer is off.</summary>
    internal SimulatedComputer Reach(string? errorId = null) => !IsOff ? this : throw new ClusterCmdletException(
        errorId, ErrorCategory.ConnectionError, $"The RPC server is unavailable. Computer {Name} is switched off.", Win32.ServerUnavailable);

    internal void SetService(bool runs) => Send("computer service", ("running", runs));

    internal XElement Send(string operation, params (string Name, object? Value)[] arguments) =>
        TestInterface.Send(string.Empty, operation, arguments.Append(("name", Name)).ToArray());
}
