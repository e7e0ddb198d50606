using System;
using System.Diagnostics;
using System.Management.Automation;
using System.Runtime.CompilerServices;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Keeps the commands of a session from changing the host, on which the session really runs.
/// It judges what PowerShell's command lookup has found. So stubs and mocks win, while aliases and qualified names are no way around.
/// On Windows, management/preload/node/session.hpp covers programs and direct calls of the registry and service functions.
/// </summary>
public static class SessionGuard
{
    internal const string ScriptVariable = "CLUSAPI_SESSION_SCRIPT";
    internal const string ErrorId = "CommandNotSimulated";

    private const string AllowVariable = HostCommands.AllowVariable;

    // A loop looks the same command up again and again.
    private static readonly ConditionalWeakTable<CommandInfo, string?> Subjects = new();

    /// <summary>For the function that stands in for a cmdlet.</summary>
    public static ErrorRecord Refusal(string command)
    {
        Gaps.NoteMissing(command);
        return new(
            new InvalidOperationException($"{command} is not simulated, and would change the host instead of {Computer.Name}. {Remedy(command)}"),
            ErrorId, ErrorCategory.PermissionDenied, command);
    }

    /// <summary>For the function that stands in for a Linux program.</summary>
    public static bool MayRun(string program, string[] arguments)
    {
        if (!HostCommands.OnlyReads(program, arguments)) return HostCommands.IsSimulated(program, arguments);
        HostAnswers.Note(program);
        return true;
    }

    internal static string Remedy(string command) =>
        $"Stub it with a function{(SimulatedComputer.InSession ? $" in the script that {ScriptVariable} names" : "")}, " +
        $"or allow it with {AllowVariable}={command}.";

    /// <summary>Returns whether a cmdlet may change the host. If so, this process gets back the rights that it needs.</summary>
    internal static bool Admit(string command, string subject)
    {
        if (!HostCommands.IsAllowed(command, subject)) return false;
        if (!Library.OnWindows || !SimulatedComputer.InSession) return true;
        using var process = Process.GetCurrentProcess();
        var allowed = SimulatedComputer.Variable(AllowVariable)!;
        var rights = $"{(subject is HostCommands.Registry or HostCommands.Services ? subject : "*")}@{process.Id}";
        if (!HostCommands.Lists(allowed, rights)) Environment.SetEnvironmentVariable(AllowVariable, $"{allowed},{rights}");
        return true;
    }

    internal static void Check(CommandLookupEventArgs lookup, CommandInfo found)
    {
        if (Subjects.GetValue(found, Examine) is not { } subject) return;
        if (HostCommands.OnlyReads(found))
        {
            if (!HostCommands.IsAllowed(found.Name, subject)) HostAnswers.Note(found.Name);
        }
        else if (!Admit(found.Name, subject))
        {
            lookup.Command = null; // PowerShell ignores an exception here, and would run the original.
            lookup.Command = StandIn(found);
        }
    }

    private static string? Examine(CommandInfo command)
    {
        if (command is CmdletInfo cmdlet && HostCommands.TakesItems(cmdlet)) RegistryPathAttribute.AddTo(cmdlet);
        return HostCommands.SubjectOf(command);
    }

    // Pester builds a mock from the result of a lookup, so the function has the name and the parameters of the original.
    private static CommandInfo StandIn(CommandInfo original)
    {
        var guard = $"[{typeof(SessionGuard).FullName}]";
        var refuse = $"$PSCmdlet.ThrowTerminatingError({guard}::Refusal('{original.Name}'))";
        string body;
        if (original is ApplicationInfo program)
        {
            var unguarded = $"@($ExecutionContext.InvokeCommand.GetCommands('{program.Path}', 'Application', $false))[0]";
            body = $"if ({guard}::MayRun('{program.Name}', $args)) {{ & {unguarded} @args }} " +
                $"else {{ $global:LASTEXITCODE = 1; & {{ [CmdletBinding()] param() {refuse} }} }}";
        }
        else
        {
            var metadata = new CommandMetadata(original);
            body = $"{ProxyCommand.GetCmdletBindingAttribute(metadata)} param({ProxyCommand.GetParamBlock(metadata)}) process {{ {refuse} }}";
        }

        return Startup.RunningScript.NewFunction(original.Name, body);
    }
}
