using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Remoting;
using System.Management.Automation.Runspaces;
using System.Threading.Tasks;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Base class of the replacements for Invoke-Command, New-PSSession and Enter-PSSession. They open a session to each simulated computer,
/// and leave the rest to the built-in cmdlet.
/// Invoke-Command, or its job, closes the sessions that it has opened. The script owns those of New-PSSession.
/// </summary>
public abstract class RemotingCommand : SystemCommand, IDynamicParameters
{
    private static readonly string[] Addresses = { "ComputerName", "HostName", "ConnectionUri" };

    private protected override CommandInfo Original =>
        new CmdletInfo(CommandName, typeof(PSCmdlet).Assembly.GetType($"Microsoft.PowerShell.Commands.{GetType().Name}"));

    /// <summary>
    /// The name of the parameter that specifies the remote computers (ComputerName, HostName or ConnectionUri), or null if none is used.
    /// </summary>
    private protected string? Address => Array.Find(Addresses, name => Given(name) != null);

    private AuthenticationMechanism Mechanism => Given("Authentication") as AuthenticationMechanism? ?? AuthenticationMechanism.Default;

    /// <summary>
    /// Returns the parameters that the built-in cmdlet has in the running PowerShell version, but that this class does not declare.
    /// </summary>
    public object GetDynamicParameters()
    {
        var parameters = new RuntimeDefinedParameterDictionary();
        foreach (var each in Original.Parameters.Values.Where(each => !CommonParameters.Contains(each.Name) && GetType().GetProperty(each.Name) is null))
        {
            parameters.Add(each.Name, new RuntimeDefinedParameter(each.Name, each.ParameterType, each.Attributes));
        }

        return parameters;
    }

    /// <summary>
    /// Opens a session to each simulated computer that the call names. <paramref name="real"/> receives the addresses of real computers, or
    /// null.
    /// </summary>
    private protected List<PSSession> Connect(string errorId, out object? real)
    {
        var others = new List<object>();
        var opening = new List<(string Name, Task<PSSession> Session)>();
        var script = SimulatedComputer.Variable(HostCommands.ScriptVariable) is { } path ? GetUnresolvedProviderPathFromPSPath(path) : null;
        var given = Address is null ? "localhost" : Given(Address)!;
        foreach (var address in given as object[] ?? [given])
        {
            var name = SimulatedComputer.NameIn(address)!;
            Attempt(name, () =>
            {
                if (SimulatedComputer.Find(name) is not { } computer)
                {
                    SimulatedComputer.RefuseInTest(name);
                    others.Add(address);
                    return;
                }

                CheckAuthentication(name, errorId);
                if (!LogOn(computer).IsKnown) computer.Send("computer set");
                var connection = new SimulatedConnection(computer, name, HasCredentialsOn(computer))
                {
                    AuthenticationMechanism = Mechanism,
                    Credential = Unwrap(Given("Credential")) as PSCredential,
                };
                opening.Add((name, Task.Factory.StartNew(() => connection.Open(Host, script), TaskCreationOptions.LongRunning)));
            });
        }

        real = others.Count > 1 ? others.ToArray() : others.FirstOrDefault();
        return Collect(opening, errorId);
    }

    /// <summary>
    /// Returns the parameter changes for forwarding this call with -Session: adds that parameter, and removes those that conflict with it.
    /// </summary>
    private protected (string, object?)[] WithSession(object session)
    {
        var usable = Original.ParameterSets.Select(set => set.Parameters.Select(each => each.Name)).Where(names => names.Contains("Session"));
        return [.. MyInvocation.BoundParameters.Keys.Except(usable.SelectMany(names => names)).Select(name => (name, (object?)null)), ("Session", session)];
    }

    private void CheckAuthentication(string name, string errorId)
    {
        if (Address == "HostName") return; // -HostName means SSH, to which WinRM's authentication rules do not apply.
        var (hasAccount, hasCertificate) = (SecondHop.IsCredential(Given("Credential")), Given("CertificateThumbprint") != null);
        var isAddress = Uri.CheckHostName(name) is UriHostNameType.IPv4 or UriHostNameType.IPv6 && !Computer.IsMeantBy(name);
        var (reason, remedy) = Mechanism switch
        {
            _ when hasCertificate && (hasAccount || Mechanism != AuthenticationMechanism.Default) =>
                ("-CertificateThumbprint excludes -Credential and -Authentication.", "Use one way to authenticate."),
            AuthenticationMechanism.Basic or AuthenticationMechanism.Credssp or AuthenticationMechanism.Digest when !hasAccount =>
                ($"{Mechanism} authentication needs a user name and a password.", "Add -Credential."),
            AuthenticationMechanism.Kerberos when isAddress => ("Kerberos cannot authenticate to an IP address.", "Use the computer's name."),
            AuthenticationMechanism.Default when isAddress && !hasAccount && !hasCertificate =>
                ("A session to an IP address needs explicit credentials.", "Add -Credential, or use the computer's name."),
            _ => ("", ""),
        };
        if (reason.Length > 0) throw Errors.Usage(errorId, $"{reason} {remedy}");
    }

    // Returns whether the new session will have credentials for a second hop. Besides CredSSP, that includes SSH with a password, and a
    // custom endpoint, which may have a RunAs account.
    private bool HasCredentialsOn(SimulatedComputer computer) => Mechanism == AuthenticationMechanism.Credssp
        || (computer.IsLocal && IsSet("EnableNetworkAccess"))
        || (Address == "HostName" && Given("KeyFilePath") is null)
        || (Given("ConfigurationName") is string endpoint && !HostCommands.Lists("*Microsoft.PowerShell* PowerShell.*", endpoint));

    private List<PSSession> Collect(List<(string Name, Task<PSSession> Session)> opening, string errorId)
    {
        Task.WaitAny(Task.WhenAll(opening.Select(each => each.Session)));
        var sessions = opening.Where(each => !each.Session.IsFaulted).Select(each => each.Session.Result).ToList();
        try
        {
            foreach (var (name, session) in opening.Where(each => each.Session.IsFaulted))
            {
                var failure = session.Exception.InnerException;
                var id = failure is PSRemotingTransportException ? $"WinRMOperationTimeout,{errorId}" : errorId;
                WriteError(new ErrorRecord(failure, id, ErrorCategory.OpenError, name));
            }
        }
        catch
        {
            sessions.ForEach(session => session.Runspace.Dispose());
            throw;
        }

        return sessions;
    }
}

[Cmdlet(VerbsLifecycle.Invoke, "Command", DefaultParameterSetName = "InProcess")]
public sealed partial class InvokeCommandCommand : RemotingCommand, IDisposable
{
    private readonly List<SteppablePipeline> pipelines = [];
    private List<PSSession> temporary = [];

    public void Dispose()
    {
        pipelines.ForEach(pipeline => pipeline.Dispose());
        temporary.ForEach(session => session.Runspace.Dispose());
    }

    protected override void BeginProcessing()
    {
        foreach (var session in Given("Session") as PSSession[] ?? []) SimulatedConnection.BreakIfLost(session);
        if (Address is null)
        {
            pipelines.Add(BeginOriginal(MyInvocation.ExpectingInput));
            return;
        }

        temporary = Connect("PSSessionStateBroken", out var real);
        if (temporary.Count > 0) pipelines.Add(BeginOriginal(MyInvocation.ExpectingInput, WithSession(temporary.ToArray())));
        if (real != null) pipelines.Add(BeginOriginal(MyInvocation.ExpectingInput, (Address, real)));
    }

    protected override void ProcessRecord()
    {
        foreach (var pipeline in pipelines) _ = MyInvocation.ExpectingInput ? pipeline.Process(Given("InputObject")) : pipeline.Process();
    }

    protected override void EndProcessing()
    {
        pipelines.ForEach(pipeline => pipeline.End());
        foreach (var session in temporary.Concat(Given("Session") as PSSession[] ?? []))
        {
            (session.Runspace.ConnectionInfo as SimulatedConnection)?.Warnings.Tell(WriteWarning);
        }

        if (temporary.Count == 0 || !AsJob) return;
        foreach (var job in JobRepository.Jobs.SelectMany(job => job.ChildJobs))
        {
            var runspace = job.GetType().GetProperty("Runspace", SimulatedConnection.AnyMember)?.GetValue(job) as Runspace;
            if (temporary.RemoveAll(session => session.Runspace == runspace) == 0) continue;
            void CloseIfDone()
            {
                if (job.JobStateInfo.State is JobState.Completed or JobState.Failed or JobState.Stopped) Task.Run(runspace!.Dispose);
            }

            job.StateChanged += (_, _) => CloseIfDone();
            CloseIfDone();
        }
    }
}

[Cmdlet(VerbsCommon.New, "PSSession", DefaultParameterSetName = "ComputerName")]
[OutputType(typeof(PSSession))]
public sealed partial class NewPSSessionCommand : RemotingCommand
{
    protected override void ProcessRecord()
    {
        if (Address is null && ParameterSetName != "ComputerName")
        {
            Forward();
            return;
        }

        var names = new Queue<string>(Given("Name") as string[] ?? []);
        var sessions = Connect("PSSessionOpenFailed", out var real);
        foreach (var session in sessions)
        {
            if (names.Count > 0) session.Name = names.Dequeue();
            SimulatedConnection.Register(session, this);
        }

        WriteObject(sessions, enumerateCollection: true);
        if (real != null) Forward((Address ?? "ComputerName", real), ("Name", names.Count > 0 ? names.ToArray() : null));
    }
}

[Cmdlet(VerbsCommon.Enter, "PSSession", DefaultParameterSetName = "ComputerName")]
public sealed partial class EnterPSSessionCommand : RemotingCommand
{
    protected override void ProcessRecord()
    {
        object? real = null;
        foreach (var session in Address is null ? [] : Connect("CreateRemoteRunspaceFailed", out real))
        {
            SimulatedConnection.Register(session, this);
            Forward(WithSession(session));
        }

        if (Address is null || real != null) Forward();
    }
}
