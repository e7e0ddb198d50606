using System;
using System.Diagnostics;
using System.Management.Automation;
using System.Runtime.CompilerServices;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Keeps commands in a simulated remote session from changing the real machine, on which the session actually runs.
/// It checks the result of PowerShell's command lookup, so stubs and mocks still work, but aliases and qualified names cannot bypass it. On
/// Windows, management/preload/node/session.hpp guards programs and direct registry and service calls.
/// </summary>
public static class SessionGuard
{
    internal const string ScriptVariable = "CLUSAPI_SESSION_SCRIPT";
    internal const string ErrorId = "CommandNotSimulated";

    private const string AllowVariable = HostCommands.AllowVariable;

    // Caches which part of the real machine each command affects, because a script's loop looks up the same command repeatedly.
    private static readonly ConditionalWeakTable<CommandInfo, string?> Subjects = new();

    /// <summary>
    /// Returns the error for a command that is blocked because it would change the real machine. Public, because generated stubs call it.
    /// </summary>
    public static ErrorRecord Refusal(string command)
    {
        Gaps.NoteMissing(command);
        return new(
            new InvalidOperationException($"{command} is not simulated, and would change the host instead of {Computer.Name}. {Remedy(command)}"),
            ErrorId, ErrorCategory.PermissionDenied, command);
    }

    /// <summary>
    /// Returns whether a guarded Linux program may run with these arguments: it must only read, or be a simulated shutdown. Public, because
    /// generated stubs call it.
    /// </summary>
    public static bool MayRun(string program, string[] arguments)
    {
        if (!HostCommands.OnlyReads(program, arguments)) return HostCommands.IsSimulated(program, arguments);
        HostAnswers.Note(program);
        return true;
    }

    internal static string Remedy(string command) =>
        $"Stub it with a function{(SimulatedComputer.InSession ? $" in the script that {ScriptVariable} names" : "")}, " +
        $"or allow it with {AllowVariable}={command}.";

    /// <summary>
    /// Returns whether CLUSAPI_ALLOW_ON_HOST lets a cmdlet change the real machine. If so, in a session on Windows, also lifts the
    /// preloaded DLL's block for this process.
    /// </summary>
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
            // Clear the command first: if StandIn throws, PowerShell ignores the exception, and would run the original command.
            lookup.Command = null;
            lookup.Command = StandIn(found);
        }
    }

    private static string? Examine(CommandInfo command)
    {
        if (command is CmdletInfo cmdlet && HostCommands.TakesItems(cmdlet)) RegistryPathAttribute.AddTo(cmdlet);
        return HostCommands.SubjectOf(command);
    }

    // Creates the function that runs in place of a blocked command. It has the original's name and parameters, because Pester builds mocks
    // from them.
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
