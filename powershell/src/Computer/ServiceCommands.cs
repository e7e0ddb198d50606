using System;
using System.Globalization;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Base class of the replacements for Get-Service, Start-Service and similar cmdlets. They handle simulated services, of which only ClusSvc
/// can be changed, and forward real ones to the built-in cmdlet.
/// </summary>
public abstract class ServiceCommand : SystemCommand, IDisposable
{
    private string[] commandLine = [];
    private SteppablePipeline? toOriginal;

    /// <summary>The names of the services. As the first positional argument, each can also be a service object.</summary>
    [Parameter(Position = 0)]
    [Alias("ServiceName")]
    [ValidateNotNullOrEmpty]
    public virtual object[]? Name { get; set; }

    [Parameter(ValueFromPipeline = true)]
    [ValidateNotNull]
    public object[]? InputObject { get; set; }

    private protected virtual string[]? DisplayNames => Given("DisplayName") as string[];

    private protected virtual bool OnlyReads => false;

    private bool AvoidsHost => OnlyReads ? SimulatedComputer.InSession : HostCommands.IsGuarded;

    public void Dispose()
    {
        toOriginal?.Dispose();
        GC.SuppressFinalize(this);
    }

    protected override void BeginProcessing() => commandLine = [.. MyInvocation.BoundParameters.Keys];

    protected override void EndProcessing() => toOriginal?.End();

    protected override void ProcessRecord()
    {
        if (ConcernsOnlyRealServices())
        {
            Attempt(null, ForwardUnchanged);
            return;
        }

        var items = Name ?? InputObject;
        foreach (var item in (items ?? []).Where(item => Unwrap(item) is not string)) Attempt(item, () => ProcessObject(item));
        var patterns = items?.Select(Unwrap).OfType<string>().ToArray() ?? DisplayNames ?? (OnlyReads ? ["*"] : null);
        if (patterns is null) ThrowTerminatingError(new PSArgumentException("Specify the name of a service.").ErrorRecord);
        if (patterns!.Length == 0) return;
        foreach (var computer in OrLocal(Given("ComputerName") as string[]))
        {
            Attempt(computer, () => ProcessNames(computer, patterns, byDisplayName: items is null && DisplayNames != null));
        }
    }

    private protected abstract void Act(ClusterService service);

    /// <summary>Starts or stops a simulated cluster service if necessary, and waits until it is no longer starting.</summary>
    private protected void Switch(ClusterService service, bool runs)
    {
        try
        {
            if (service.Owner.Reach().IsServiceRunning != runs) service.Owner.SetService(runs);
            WaitUntil(() => !SimulatedComputer.Read(service.Owner.Name).IsServiceStarting);
            service.Refresh();
        }
        catch (ClusterCmdletException failure)
        {
            throw new ClusterCmdletException(
                runs ? "CouldNotStartService" : "CouldNotStopService",
                runs ? ErrorCategory.OpenError : ErrorCategory.CloseError,
                $"Service '{Label(service)}' cannot be {(runs ? "started" : "stopped")}. {failure.Message}",
                failure.Code);
        }
    }

    private protected static string Label(ClusterService service) => $"{service.DisplayName} ({service.Name})";

    private static string? Member(object item, string name) => PSObject.AsPSObject(item).Properties[name]?.Value?.ToString();

    // Returns the service names in an input object: its ServiceName or Name or else, as in the built-in cmdlet, its text.
    private static string[] NamesOf(object item)
    {
        var members = PSObject.AsPSObject(item).Properties;
        return LanguagePrimitives.ConvertTo<string[]>(members["ServiceName"]?.Value ?? members["Name"]?.Value ?? PSObject.AsPSObject(item).ToString());
    }

    private static bool IsOfSystem(object item) => Unwrap(item)!.GetType().Name == "ServiceController";

    private bool ConcernsOnlyRealServices()
    {
        object[] items = [.. Name ?? [], .. InputObject ?? []];
        if (AvoidsHost || Original is null || items.Length == 0) return false;
        var computers = items.Select(item => Member(item, "PSComputerName")).Concat(Given("ComputerName") as string[] ?? []);
        var local = OnlyReads && SimulatedComputer.Find(null) is { } own ? ClusterService.AllOf(own, null) : [];
        var simulated = local.Select(each => each.Name).Append(ClusterService.Key);
        return !items.Any(item => Unwrap(item) is ClusterService || simulated.Any(name => NamesOf(item).Any(pattern => Matches(pattern, name))))
            && computers.All(name => name is null || SimulatedComputer.Find(name) is null);
    }

    // Forwards the input to a single running instance of the built-in cmdlet, which binds piped objects itself, and remembers answers such
    // as "Yes to All".
    private void ForwardUnchanged()
    {
        static object? Single(object[]? items) => items is { Length: 1 } ? items[0] : items;
        var (names, services) = InputObject is null && Name!.All(IsOfSystem) ? (null, Name) : (Name, InputObject);
        var fromPipe = MyInvocation.BoundParameters.Keys.Except(commandLine).Select(name => (name, (object?)null));
        toOriginal ??= BeginOriginal(MyInvocation.ExpectingInput, [(nameof(Name), Single(names)), (nameof(InputObject), Single(services)), .. fromPipe]);
        _ = MyInvocation.ExpectingInput ? toOriginal.Process(Single(InputObject)) : toOriginal.Process();
    }

    private void ProcessObject(object item)
    {
        if (Unwrap(item) is ClusterService own)
        {
            own.Refresh();
            if (OnlyReads || own.Name == ClusterService.Key) ActUnlessFiltered(own);
            else ProcessNames(own.Owner.Name, [own.Name], byDisplayName: false);
            return;
        }

        var names = NamesOf(item);
        var isOfSystem = IsOfSystem(item);
        if (isOfSystem && !AvoidsHost && !SimulatedComputer.Same(names[0], ClusterService.Key))
        {
            Forward((nameof(Name), null), (nameof(InputObject), item));
            return;
        }

        var machine = Member(item, isOfSystem ? "MachineName" : "PSComputerName");
        // Ignore a PSComputerName that names a real computer, as the built-in cmdlet does.
        if (!isOfSystem && machine != null && SimulatedComputer.Find(machine) is null) machine = null;
        foreach (var computer in OrLocal(machine is null or "." ? Given("ComputerName") as string[] : [machine]))
        {
            ProcessNames(computer, names, byDisplayName: false);
        }
    }

    private void ProcessNames(string? machine, string[] patterns, bool byDisplayName)
    {
        var mayBeOurs = OnlyReads || machine != null || byDisplayName || AvoidsHost || Original is null
            || patterns.Any(pattern => Matches(pattern, ClusterService.Key));
        var parameter = byDisplayName ? "DisplayName" : nameof(Name);
        void ForwardNames(string[] names, string? to, object? excluded) => Forward(
            (nameof(InputObject), null), (parameter, names.Length == 1 ? names[0] : names), ("ComputerName", to), ("Exclude", excluded));

        if ((mayBeOurs ? SimulatedComputer.Find(machine) : null) is not { } computer)
        {
            ForwardNames(patterns, machine, Given("Exclude"));
            return;
        }

        CheckComputerNameExists();
        var services = ClusterService.AllOf(Computer.IsMeantBy(machine) ? computer : LogOn(computer.Reach()), machine)
            .Where(each => OnlyReads || each.Name == ClusterService.Key).ToList();
        bool Selects(string pattern, ClusterService service) => Matches(pattern, byDisplayName ? service.DisplayName : service.Name);

        // Always treat ClusSvc as simulated, so that the real machine's ClusSvc never appears if the simulated computer lacks the service.
        var reserved = byDisplayName ? computer.ServiceDisplayName : ClusterService.Key;
        var ours = patterns.Where(pattern => Matches(pattern, reserved) || services.Any(each => Selects(pattern, each))).ToList();
        var literal = patterns.Where(pattern => !WildcardPattern.ContainsWildcardCharacters(pattern)).ToList();
        var others = patterns.Except(literal.Intersect(ours)).ToArray();
        var readsHost = computer.ExtendsHost || HostCommands.IsAllowed(CommandName, HostCommands.Services);
        var asksHost = others.Length > 0 && (OnlyReads ? readsHost && Original != null : ChangesHost(computer, machine, HostCommands.Services));
        if (asksHost)
        {
            var excluded = Given("Exclude") as string[];
            if (others.Intersect(ours).Any()) excluded = [.. excluded ?? [], .. services.Select(each => each.Name).Union([ClusterService.Key])];
            if (OnlyReads && !Computer.IsMeantBy(machine)) WriteCopiesOfHost(machine!, (parameter, others), ("Exclude", excluded));
            else ForwardNames(others, null, excluded);
        }

        // Listing all services normally records a warning that the list is incomplete. Skip that if the script's line names a simulated
        // service.
        var picksOurs = ClusterService.IsNamedIn(Startup.RunningScript.LineOf(MyInvocation), services);
        foreach (var pattern in patterns.Except(literal).Where(each => !asksHost && (each == "*" ? !picksOurs : !ours.Contains(each))))
        {
            Gaps.NoteMissing($"{CommandName} {pattern}");
        }

        foreach (var name in literal.Where(name => ours.Contains(name) ? !services.Any(each => Selects(name, each)) : !asksHost))
        {
            if (!ours.Contains(name)) Gaps.NoteMissing($"{CommandName} {name}");
            var remedy = OnlyReads || ours.Contains(name) ? "" : $" {CommandName} simulates only {ClusterService.Key}. {HostCommands.Remedy(CommandName)}";
            Attempt(name, () => throw new ClusterCmdletException($"NoServiceFoundForGiven{parameter}", ErrorCategory.ObjectNotFound,
                $"Cannot find any service with {(byDisplayName ? "display" : "service")} name '{name}'.{remedy}"));
        }

        foreach (var service in services.Where(each => ours.Any(pattern => Selects(pattern, each)))) ActUnlessFiltered(service);
    }

    // Throws if the script uses -ComputerName and the built-in cmdlet lacks it, as in PowerShell 7 for Windows.
    // Linux has no service cmdlets, so the parameter is allowed there.
    private void CheckComputerNameExists()
    {
        if (!commandLine.Contains("ComputerName") || Original?.Parameters.ContainsKey("ComputerName") != false) return;
        throw Errors.Usage("NamedParameterNotFound", $"{CommandName} has no parameter ComputerName in PowerShell 7. Use Invoke-Command, or Windows PowerShell.");
    }

    // Writes deserialized copies of the real machine's services. Live objects would let a script that has named a simulated computer change
    // the real machine.
    private void WriteCopiesOfHost(string machine, params (string, object?)[] changes)
    {
        if (!HostCommands.IsAllowed(CommandName, HostCommands.Services)) Gaps.NoteMissing($"{CommandName} (the host answered)");
        var parameters = ParametersWith([(nameof(InputObject), null), ("ComputerName", null), ("ErrorAction", "Continue"), .. changes]);
        foreach (var found in InvokeCommand.InvokeScript("param($command, $parameters) & $command @parameters 2>&1", Original, parameters))
        {
            if (found.BaseObject is ErrorRecord error)
            {
                WriteError(error);
                continue;
            }

            var copy = PSObject.AsPSObject(PSSerializer.Deserialize(PSSerializer.Serialize(found)));
            copy.Properties.Add(new PSNoteProperty("PSComputerName", machine));
            WriteObject(copy);
        }
    }

    private void ActUnlessFiltered(ClusterService service)
    {
        bool? Lists(string parameter) =>
            (Given(parameter) as string[])?.Any(pattern => Matches(pattern, DisplayNames is null ? service.Name : service.DisplayName));
        if (Lists("Include") != false && Lists("Exclude") != true) Act(service);
    }
}

[Cmdlet(VerbsCommon.Get, "Service")]
public sealed partial class GetServiceCommand : ServiceCommand
{
    [Parameter(ValueFromPipelineByPropertyName = true)]
    [Alias("CN")]
    public string[]? ComputerName { get; set; }

    private protected override bool OnlyReads => true;

    private protected override void Act(ClusterService service)
    {
        if (!DependentServices && !RequiredServices) WriteObject(service.Show());
    }
}

public abstract class ServiceControlCommand : ServiceCommand
{
    private protected void Control(ClusterService service, bool stops, bool starts)
    {
        if (!ShouldProcess(Label(service))) return;
        if (stops) Switch(service, runs: false);
        if (starts) Switch(service, runs: true);
        if (IsSet("PassThru")) WriteObject(service.Show());
    }
}

[Cmdlet(VerbsLifecycle.Start, "Service", SupportsShouldProcess = true)]
public sealed partial class StartServiceCommand : ServiceControlCommand
{
    private protected override void Act(ClusterService service) => Control(service, stops: false, starts: true);
}

[Cmdlet(VerbsLifecycle.Stop, "Service", SupportsShouldProcess = true)]
public sealed partial class StopServiceCommand : ServiceControlCommand
{
    private protected override void Act(ClusterService service) => Control(service, stops: true, starts: false);
}

[Cmdlet(VerbsLifecycle.Restart, "Service", SupportsShouldProcess = true)]
public sealed partial class RestartServiceCommand : ServiceControlCommand
{
    private protected override void Act(ClusterService service) => Control(service, stops: true, starts: true);
}

[Cmdlet(VerbsCommon.Set, "Service", SupportsShouldProcess = true)]
public sealed partial class SetServiceCommand : ServiceCommand
{
    [Parameter(Position = 0)]
    [Alias("ServiceName", "SN")]
    [ValidateNotNullOrEmpty]
    public override object[]? Name { get; set; }

    [Parameter(ValueFromPipelineByPropertyName = true)]
    [Alias("CN")]
    public string[]? ComputerName { get; set; }

    [Parameter]
    public object? Credential { get; set; }

    private protected override void Act(ClusterService service)
    {
        if ((DisplayName ?? Description ?? SecurityDescriptorSddl ?? Credential) != null || SimulatedComputer.Same(Status, "Paused")
            || !LanguagePrimitives.Equals(service.StartType, StartupType ?? service.StartType, ignoreCase: true, CultureInfo.InvariantCulture))
        {
            Gaps.NoteMissing($"{CommandName} {service.Name}");
            throw new ClusterCmdletException("CouldNotSetService", ErrorCategory.NotImplemented,
                $"The simulated service '{Label(service)}' can only be started and stopped.");
        }

        if (!ShouldProcess(Label(service))) return;
        if (Status != null) Switch(service, SimulatedComputer.Same(Status, "Running"));
        if (PassThru) WriteObject(service.Show());
    }
}
