using System.Management.Automation;
using System.Runtime.CompilerServices;
using Microsoft.FailoverClusters.PowerShell.Computers;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Keeps the cmdlets of a guarded process (see <see cref="HostCommands.IsGuarded"/>) from changing the real machine. In a session, also
/// keeps them from reporting on that machine.
/// It checks the result of PowerShell's command lookup, so stubs and mocks still work, but aliases and qualified names cannot bypass it.
/// management/preload guards programs, and on Windows also direct registry and service calls.
/// </summary>
public static class HostGuard
{
    // Caches which part of the real machine each command affects, because a script's loop looks up the same command repeatedly.
    private static readonly ConditionalWeakTable<CommandInfo, string?> Subjects = new();

    /// <summary>Returns the error for a blocked command. Public, because generated stand-ins call it.</summary>
    public static ErrorRecord Refusal(string command, bool changes) => HostCommands.Refusal(command, changes);

    internal static void Check(CommandLookupEventArgs lookup)
    {
        if (!HostCommands.IsGuarded || ((lookup.Command as AliasInfo)?.ResolvedCommand ?? lookup.Command) is not { } found) return;
        if (found is ApplicationInfo || Subjects.GetValue(found, Examine) is not { } subject) return;
        var (reads, inSession) = (HostCommands.OnlyReads(found), HostCommands.InSession);
        if (!inSession && HostCommands.IsOnlyOfSession(found, subject)) return;
        if (reads ? HostCommands.IsAllowed(found.Name, subject) || RunningScript.IsPester : HostCommands.Admit(found.Name, subject)) return;
        if (reads && !inSession)
        {
            if (TestFolder.Variable("CLUSAPI_COMPUTER_NAME") != null) Gaps.NoteMissing($"{found.Name} (the host answered)");
            return;
        }

        // Clear the command first: if StandIn throws, PowerShell ignores the exception, and would run the original command.
        lookup.Command = null;
        lookup.Command = StandIn(found, changes: !reads);
    }

    private static string? Examine(CommandInfo command)
    {
        if (command is CmdletInfo cmdlet && HostCommands.IsOfSystem(cmdlet)) ItemPathAttribute.AddTo(cmdlet);
        return HostCommands.SubjectOf(command);
    }

    // Creates the function that runs in place of a blocked command. It has the original's name and parameters, because Pester builds mocks
    // from them.
    private static CommandInfo StandIn(CommandInfo original, bool changes)
    {
        var refuse = $"$PSCmdlet.ThrowTerminatingError([{typeof(HostGuard).FullName}]::Refusal('{original.Name}', ${changes}))";
        var metadata = new CommandMetadata(original);
        var binding = ProxyCommand.GetCmdletBindingAttribute(metadata);

        // A simple function has no $PSCmdlet, so its stand-in borrows that of a script block.
        if (binding.Length == 0) refuse = $"& {{ [CmdletBinding()] param() {refuse} }}";
        return RunningScript.NewFunction(original.Name, $"{binding} param({ProxyCommand.GetParamBlock(metadata)}) process {{ {refuse} }}");
    }
}
