using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Threading;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>A stand-in for a CIM session. It only remembers the name of a cluster or computer, and holds no connection.</summary>
public sealed class CimSession
{
    private static int last;

    internal CimSession(string computer, string? name)
    {
        ComputerName = computer;
        Name = name ?? $"CimSession{Id}";
    }

    public int Id { get; } = Interlocked.Increment(ref last);

    public string Name { get; }

    public Guid InstanceId { get; } = Guid.NewGuid();

    public string ComputerName { get; }

    public string Protocol => "WSMAN";

    /// <summary>The sessions that Remove-CimSession has not yet removed. Lock the list while using it.</summary>
    internal static List<CimSession> Open { get; } = new List<CimSession>();

    public override string ToString() => ComputerName;

    /// <summary>
    /// Returns the computer name of a CIM session object, or the argument's text if it is not a session. Returns "." for a local session.
    /// </summary>
    internal static string ComputerOf(object? session) =>
        session is null ? "." : PSObject.AsPSObject(session).Properties[nameof(ComputerName)] is PSPropertyInfo name
            ? name.Value?.ToString() ?? "."
            : session.ToString();
}

[Cmdlet(VerbsCommon.New, "CimSession")]
[OutputType(typeof(CimSession))]
public sealed class NewCimSessionCommand : CimCommand
{
    [Parameter(Position = 0, ValueFromPipelineByPropertyName = true)]
    [Alias("CN", "ServerName")]
    public string[]? ComputerName { get; set; }

    [Parameter(Position = 1)]
    public object? Credential { get; set; }

    [Parameter]
    public object? Authentication { get; set; }

    [Parameter]
    public string? CertificateThumbprint { get; set; }

    [Parameter]
    public string? Name { get; set; }

    [Parameter]
    [Alias("OT")]
    public uint OperationTimeoutSec { get; set; }

    [Parameter]
    public SwitchParameter SkipTestConnection { get; set; }

    [Parameter]
    public uint Port { get; set; }

    [Parameter]
    public object? SessionOption { get; set; }

    // Creates a stand-in session for each simulated computer or cluster. Other computers get a real session from the original cmdlet, if
    // that exists, because real sessions also work for root\MSCluster.
    private protected override void Process()
    {
        if (ComputerName is null && HasSystem)
        {
            HandOn();
            return;
        }

        foreach (var computer in ComputerName ?? ["localhost"])
        {
            var source = new Source(computer);
            Attempt(computer, () =>
            {
                var simulated = Computer.IsMeantBy(computer) ? null : Computers.SimulatedComputer.Find(computer);
                if (simulated != null) Create(source, isReached: !simulated.IsOff);
                else if (HasSystem && (source.IsLocal || !source.HasCluster)) HandOn((nameof(ComputerName), computer));
                else Create(source);
            });
        }
    }

    private void Create(Source source, bool isReached = false)
    {
        if (!isReached && !SkipTestConnection && !source.IsLocal) _ = source.Ask("connect", []).Whole();
        var session = new CimSession(source.ComputerName ?? "localhost", Name);
        lock (CimSession.Open) CimSession.Open.Add(session);
        WriteObject(session);
    }
}

[Cmdlet(VerbsCommon.Remove, "CimSession", DefaultParameterSetName = nameof(CimSession), SupportsShouldProcess = true)]
public sealed class RemoveCimSessionCommand : CimCommand
{
    /// <summary>The sessions to remove. As the first positional argument, each can also be a session ID or a computer name.</summary>
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true, ParameterSetName = nameof(CimSession))]
    public object[]? CimSession { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = nameof(ComputerName))]
    [Alias("CN", "ServerName")]
    public string[]? ComputerName { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = nameof(Id))]
    public uint[]? Id { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = nameof(InstanceId))]
    public Guid[]? InstanceId { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = nameof(Name))]
    public string[]? Name { get; set; }

    private protected override void Process()
    {
        foreach (var given in ((Array)MyInvocation.BoundParameters[ParameterSetName]).Cast<object>().Select(Unwrap))
        {
            var parameter = ParameterSetName != nameof(CimSession) ? ParameterSetName
                : given is string ? nameof(ComputerName) : given is int or uint ? nameof(Id) : nameof(CimSession);
            List<CimSession> found;
            lock (Cim.CimSession.Open) found = Cim.CimSession.Open.FindAll(session => Matches(session, parameter, given));
            foreach (var session in found.Where(session => ShouldProcess(session.Name)))
            {
                lock (Cim.CimSession.Open) Cim.CimSession.Open.Remove(session);
            }

            if (found.Count > 0 || given is CimSession) continue;
            if (HasSystem) HandOn((ParameterSetName, null), (parameter, given));
            else WriteError(new CimException(CimStatus.NotFound, $"There is no session with the {parameter} '{given}'.").Record(AsWmi, given));
        }
    }

    private static bool Matches(CimSession session, string parameter, object? given) => parameter switch
    {
        nameof(CimSession) => session == given,
        nameof(Id) => LanguagePrimitives.Equals(session.Id, given),
        nameof(InstanceId) => session.InstanceId.Equals(given),
        _ => new WildcardPattern($"{given}", WildcardOptions.IgnoreCase).IsMatch(parameter == nameof(Name) ? session.Name : session.ComputerName),
    };
}
