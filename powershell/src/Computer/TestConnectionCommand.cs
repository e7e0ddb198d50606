using System;
using System.Linq;
using System.Management.Automation;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Replaces Test-Connection. For a simulated name, it reports whether a ping would be answered, without sending packets or waiting for a
/// timeout.
/// </summary>
[Cmdlet(VerbsDiagnostic.Test, "Connection")]
public sealed partial class TestConnectionCommand : SystemCommand
{
    private const string ErrorId = "TestConnectionException";

    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
    [Alias("ComputerName", "CN", "IPAddress", "__SERVER", "Server", "Destination")]
    [ValidateNotNullOrEmpty]
    public string[] TargetName { get; set; } = [];

    [Parameter(Position = 1)]
    [Alias("FCN", "SRC")]
    public object? Source { get; set; }

    // The following parameters exist only in Windows PowerShell, and are declared so that its scripts run unchanged.
    [Parameter]
    public SwitchParameter AsJob { get; set; }

    [Parameter]
    public object? Credential { get; set; }

    [Parameter]
    [Alias("Authentication")]
    public object? DcomAuthentication { get; set; }

    [Parameter]
    public object? WsmanAuthentication { get; set; }

    [Parameter]
    public object? Impersonation { get; set; }

    [Parameter]
    public object? Protocol { get; set; }

    [Parameter]
    public int ThrottleLimit { get; set; }

    private protected override bool OnlyPings => true;

    private bool IsWindowsPowerShell => GetVariableValue("PSEdition") as string == "Desktop";

    protected override void ProcessRecord()
    {
        static bool IsSimulated(string name) => !Computer.IsMeantBy(name) && SimulatedComputer.Find(name) != null;
        if (!TargetName.Any(IsSimulated))
        {
            ForwardFor(TargetName);
            return;
        }

        foreach (var name in TargetName)
        {
            if (IsSimulated(name)) Attempt(name, () => Test(name));
            else ForwardFor([name]);
        }
    }

    private static PSObject Result(string type, params (string Name, object? Value)[] members)
    {
        var result = new PSObject();
        result.TypeNames.Insert(0, $"Microsoft.PowerShell.Commands.TestConnectionCommand+{type}");
        foreach (var (name, value) in members) result.Properties.Add(new PSNoteProperty(name, value));
        return result;
    }

    private void ForwardFor(string[] names)
    {
        if (IsWindowsPowerShell) Forward((nameof(TargetName), null), ("ComputerName", names), (nameof(MaxHops), null), ("TimeToLive", Given(nameof(MaxHops))));
        else Forward((nameof(TargetName), names));
    }

    private void Test(string name)
    {
        if (Array.Find([nameof(Traceroute), nameof(MtuSize), nameof(AsJob)], IsSet) is { } option)
        {
            Gaps.NoteMissing($"{CommandName} -{option}");
            throw new ClusterCmdletException("NotSupported", ErrorCategory.NotImplemented, $"-{option} is not supported for the simulated name {name}.");
        }

        var isTcp = Given(nameof(TcpPort)) != null;
        var count = Quiet ? 1 : Given(nameof(Count)) as int? ?? (isTcp ? 1 : 4);
        for (var number = 1; number <= count || Repeat; number++)
        {
            if (Repeat && number > 1) WaitUntil(() => false, Math.Max(Delay, 1));
            var computer = SimulatedComputer.Read(name);
            if (Quiet || (isTcp && !Detailed)) WriteObject(computer.Answers);
            else if (isTcp) WriteObject(PortStatus(computer, name, number));
            else Attempt(name, () => WriteObject(PingStatus(computer, name, number)));
        }
    }

    private IPAddress? AddressOf(SimulatedComputer computer, string name) => IPAddress.TryParse(name, out var given) ? given
        : computer.Facts("addresses").Select(each => IPAddress.Parse(each.Value.Split('/')[0]))
            .OrderBy(each => each.AddressFamily == AddressFamily.InterNetworkV6 != IPv6).ThenBy(each => !SimulatedComputer.Read($"{each}").Answers).FirstOrDefault();

    private PSObject PortStatus(SimulatedComputer computer, string name, int number) => Result("TcpPortStatus",
        ("Id", number), ("Source", Computer.Name), ("Target", name), ("TargetAddress", AddressOf(computer, name)), ("Port", TcpPort),
        ("Latency", 0L), ("Connected", computer.Answers), ("Status", computer.Answers ? SocketError.Success : SocketError.TimedOut));

    // Returns the result of one simulated ping, with the usual properties of both PowerShell editions. In Windows PowerShell, a lost ping
    // throws instead.
    private PSObject PingStatus(SimulatedComputer computer, string name, int number)
    {
        if (!computer.Answers && IsWindowsPowerShell)
        {
            throw new ClusterCmdletException(ErrorId, ErrorCategory.ResourceUnavailable, $"Testing connection to computer '{name}' failed: it does not answer.");
        }

        var (address, status) = computer.Answers ? (AddressOf(computer, name), IPStatus.Success) : (null, IPStatus.TimedOut);
        return Result("PingStatus",
            ("Ping", (uint)number), ("Source", Computer.Name), ("Destination", name), ("Address", IsWindowsPowerShell ? name : address),
            ("DisplayAddress", address?.ToString() ?? "*"), ("Latency", 0L), ("Status", status), ("BufferSize", Given(nameof(BufferSize)) ?? 32),
            ("IPV4Address", address?.AddressFamily == AddressFamily.InterNetwork ? address : null), ("ResponseTime", 0u), ("StatusCode", (uint)status));
    }
}
