using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;
using Microsoft.FailoverClusters.PowerShell.Computers;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

// This part of the class handles CIM requests to simulated computers outside root\MSCluster, such as for Win32_Service. Such requests never
// go to the network.
public abstract partial class CimCommand
{
    private static Match Parse(string? text, string pattern) =>
        Regex.Match(text ?? string.Empty, pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Singleline);

    private object? Given(string parameter) => MyInvocation.BoundParameters.TryGetValue(parameter, out var value) ? Unwrap(value) : null;

    /// <summary>
    /// Handles a CIM request that targets a simulated computer. Returns false, without handling it, if the request concerns a cluster or
    /// only real computers.
    /// </summary>
    private bool AnswerForComputers()
    {
        if ((Given("ClassName") ?? Given(Piped)) is ComputerInstance instance)
        {
            Deliver(instance.ReadAgain());
            return true;
        }

        RefuseShutdownOfHost();
        var query = Parse(Given("Query") as string, @"^\s*SELECT\s[\w\s,*]*?\bFROM\s+(\w+)\s*(?:\bWHERE\b(.+))?$");
        var className = query.Success ? query.Groups[1].Value : (Given("ClassName") ?? Given("Class") ?? Given("Query")) as string;
        var space = Given("Namespace") as string ?? "root/cimv2";
        if (className is null || Parse(space, @"(^|[\\/])root([\\/]+MSCluster)?[\\/]*$").Success) return false;
        var isSimulatedClass = Parse(space, @"root[\\/]+cimv2$").Success && ComputerInstance.HasClass(className);
        var parameter = IsGiven("ComputerName") ? "ComputerName" : "CimSession";
        var targets = Given(parameter) as object?[] ?? [Given(Piped)];
        if (!isSimulatedClass && targets.All(target => target is null) && !SimulatedComputer.InSession) return false;

        var found = targets.Select(target => (Target: target, Computer: SimulatedComputer.Find(CimSession.ComputerOf(target)))).ToList();
        if (found.All(each => each.Computer is null)) return false;
        var condition = query.Success ? query.Groups[2].Value : Given("Filter") as string;
        foreach (var (target, computer) in found)
        {
            var name = target is null ? null : CimSession.ComputerOf(target);
            Attempt(name, () =>
            {
                if (computer is null && HasSystem) HandOn((parameter, target));
                else if (computer is null) throw Unreachable(name);
                else if (isSimulatedClass) Answer(computer, name, className, condition);
                else if (computer.IsOff && !computer.IsLocal) throw Unreachable(name);
                else if (AsksHost(computer, name)) HandOnLocally();
                else throw NotSimulated(CimStatus.InvalidClass, $"Invalid class. The simulated computer {computer.Name} has no {className} in {space}.");
            });
        }

        return true;
    }

    /// <summary>
    /// Returns the exception for a request that is not simulated, and records the requested CIM class for the test's final warning.
    /// </summary>
    private protected CimException NotSimulated(CimStatus status, string message)
    {
        Gaps.NoteMissing($"{CommandName} {Given("ClassName") ?? Given("Class") ?? Parse(Given("Query") as string, @"\bFROM\s+(\w+)").Groups[1]}".Trim());
        return new CimException(status, message);
    }

    private static CimException Unreachable(string? name) =>
        new(CimStatus.Failed, $"The RPC server is unavailable. Computer {name} is switched off, or is not simulated.", Win32.ServerUnavailable);

    private static bool IsService(string className) => SimulatedComputer.Same(className, "Win32_Service");

    private void CheckSecondHop()
    {
        var connects = CommandName is not ("Get-CimSession" or "Remove-CimSession");
        if (!SimulatedComputer.InSession || !connects || SecondHop.IsCredential(Given("Credential"))) return;
        var names = ((Given("ComputerName") ?? Given("CimSession")) as object?[] ?? []).Select(Unwrap).OfType<string>();
        try
        {
            if (names.Select(SimulatedComputer.Find).FirstOrDefault(each => each is { IsLocal: false }) is { } other) SecondHop.Check(CommandName, other.Name);
        }
        catch (ClusterCmdletException refusal)
        {
            throw new CimException(CimStatus.AccessDenied, refusal.Message);
        }
    }

    private bool ShutsDown() => Parse(Given("MethodName") as string, "^(Reboot|(Win32)?Shutdown(Tracker)?)$").Success;

    private static CimException ShutdownOfHost() =>
        new(CimStatus.NotSupported, "This would shut down the real computer. Use Restart-Computer or Stop-Computer.");

    private void RefuseShutdownOfHost()
    {
        if (!ShutsDown()) return;
        if (IsGiven("ComputerName") || IsGiven("CimSession")) return;
        var owner = PSObject.AsPSObject(Given("ClassName") ?? Given(Piped) ?? string.Empty).Properties["PSComputerName"]?.Value as string;
        if (SimulatedComputer.Find(owner) is null) return;
        throw ShutdownOfHost();
    }

    /// <summary>
    /// Converts an instance for the script. For the local computer, fills unsimulated properties, such as Model, from the real machine.
    /// </summary>
    private PSObject WithHardware(ComputerInstance instance)
    {
        var shown = instance.Show(AsWmi);
        if (IsService(instance.ClassName) || !AsksHost(SimulatedComputer.Read(instance.Server), null)) return shown;
        var host = InvokeCommand.InvokeScript("try { & $args[0] $args[1] -ErrorAction Ignore } catch { }", system, instance.ClassName);
        foreach (var each in host.SelectMany(found => found.Properties).Where(each => each.Name is not ("Workgroup" or "PSComputerName") && shown.Properties[each.Name]?.Value is null))
        {
            shown.Properties.Add(new PSNoteProperty(each.Name, each.Value));
        }

        return shown;
    }

    private bool AsksHost(SimulatedComputer computer, string? name) =>
        computer.ExtendsHost && (!IsGiven("MethodName") || Computer.IsMeantBy(name)) && HasSystem;

    private void HandOnLocally(params (string, object?)[] changes) => HandOn([("ComputerName", null), ("CimSession", null), (Piped, null), .. changes]);

    private void Answer(SimulatedComputer computer, string? name, string className, string? condition)
    {
        var isStatic = IsGiven("MethodName") && !IsGiven("Query");
        var hasCondition = !string.IsNullOrWhiteSpace(condition);
        var asksOnlyForOurs = Parse(condition, $@"^\s*Name\s*=\s*['""]{ClusterService.Key}['""]\s*$").Success;
        var found = isStatic ? [] : ComputerInstance.Query(computer.AskedName, name, className, condition);

        // Add the real machine's other services only if the script names no computer, or localhost, because their methods would change the
        // real machine.
        if (IsService(className) && !asksOnlyForOurs && Computer.IsMeantBy(name) && AsksHost(computer, name))
        {
            var notOurs = ClusterService.AllOf(computer, name).Select(each => each.Name).Union([ClusterService.Key])
                .Select(each => $"Name <> '{Regex.Replace(each, @"['\\]", @"\$0")}'");
            var others = string.Join(" AND ", hasCondition ? notOurs.Prepend($"({condition})") : notOurs);
            if (isStatic) HandOnLocally();
            else if (Given("Query") is not string query) HandOnLocally(("Filter", others));
            else HandOnLocally(("Query", hasCondition ? $"{query.Substring(0, query.Length - condition!.Length)} {others}" : $"{query} WHERE {others}"));
        }
        else if (isStatic)
        {
            throw NotSimulated(CimStatus.NotSupported, "The classes of a simulated computer have no static methods.");
        }
        else if (IsService(className))
        {
            var picksOurs = ClusterService.IsNamedIn(hasCondition ? condition : Startup.RunningScript.LineOf(MyInvocation), ClusterService.AllOf(computer, name));
            if (!picksOurs || Parse(condition, @"\b(OR|NOT)\b|<>|!=").Success) Gaps.NoteMissing($"{CommandName} {className} {condition?.Trim()}".Trim());
        }
        else if (hasCondition && found.Count == 0)
        {
            NoteGapsOfFilter(computer, className, condition!);
        }

        found.ForEach(Deliver);
    }

    // Records each unsimulated property that a WQL filter uses, for the test's final warning. Such a property is null here, but might have
    // matched on Windows.
    private static void NoteGapsOfFilter(SimulatedComputer computer, string className, string condition)
    {
        bool Names(string word) => Parse(condition, $@"\b{Regex.Escape(word)}\b").Success;
        if (ComputerInstance.Query(computer.AskedName, null, className, null).FirstOrDefault() is not { } any) return;
        foreach (var name in any.Unsimulated.Where(Names)) Gaps.NoteMissing($"{any.ClassName}.{name}");
    }

    private void Deliver(ComputerInstance instance)
    {
        if (this is GetCimAssociatedInstanceCommand) throw NotSimulated(CimStatus.NotSupported, $"{instance} has no simulated associations.");
        if (Given("MethodName") is not string method) WriteObject(instance.WithGaps(WithHardware(instance)));
        else if (ShouldProcess(instance.ToString(), method)) WriteObject(instance.Call(method, Given("Arguments") as System.Collections.IDictionary, AsWmi));
    }
}
