using System;
using System.Collections;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;
using System.Management.Automation.Runspaces;
using System.Reflection;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Inspects the script that runs on this thread, partly through PowerShell's internals. Should those change, the members return null or
/// false.
/// </summary>
internal static class RunningScript
{
    internal static object? Context => Member(Runspace.DefaultRunspace, "ExecutionContext");

    /// <summary>The cmdlet that is currently executing on this thread, or null.</summary>
    internal static PSCmdlet? Cmdlet => Member(Member(Context, "CurrentCommandProcessor"), "Command") as PSCmdlet;

    internal static IScriptExtent? Statement => Runspace.DefaultRunspace?.Debugger?.GetCallStack().FirstOrDefault()?.Position;

    /// <summary>The text of the running statement, or null if the PowerShell host itself is running, and no script.</summary>
    internal static string? Text => Statement?.Text ?? PlainPipeline;

    /// <summary>
    /// The running pipeline rendered as PowerShell text, if it was built from commands instead of a script, and otherwise null.
    /// Invoke-Command and Start-Job send a block that way if it contains only commands.
    /// </summary>
    internal static string? PlainPipeline =>
        Commands is { } commands && !commands.Any(each => each.IsScript)
            ? string.Join(" | ", commands.Select(each => string.Join(" ", each.Parameters.Select(AsText).Prepend(each.CommandText))))
            : null;

    /// <summary>
    /// Whether the running statement is Pester's own code. Its lookups are ignored, because Pester probes for commands that it never runs.
    /// </summary>
    internal static bool IsPester => Statement?.File?.EndsWith("Pester.psm1", StringComparison.OrdinalIgnoreCase) == true;

    private static CommandCollection? Commands =>
        (Member(Runspace.DefaultRunspace, "RunningPipelines") as ICollection)?.Cast<object>().FirstOrDefault() is { } pipeline
            ? pipeline.GetType().GetProperty("Commands")?.GetValue(pipeline) as CommandCollection
            : null;

    /// <summary>
    /// Returns whether the running pipeline contains this command directly, as added by PowerShell.AddCommand, and not inside script text.
    /// </summary>
    internal static bool PipelineHas(string command) => Commands?.Any(each => !each.IsScript && each.CommandText == command) == true;

    /// <summary>
    /// Returns whether the script's text or the process's command line contains any of the words. This is a heuristic for lookup hooks,
    /// which cannot see a command's arguments.
    /// </summary>
    internal static bool Mentions(params string[] words) =>
        !IsPester && Contains((Statement?.StartScriptPosition.GetFullScript() ?? PlainPipeline) + Environment.CommandLine, words);

    internal static string? LineOf(InvocationInfo call) => call.Line is { Length: > 0 } line ? line : PlainPipeline;

    /// <summary>
    /// Returns whether the script is probing with Get-Command for a command that it would define as a function if the command were missing.
    /// </summary>
    internal static bool LooksBeforeDefining(string name) =>
        !IsPester && Statement is { } statement && Contains(statement.Text, "Get-Command") &&
        Regex.IsMatch($"{statement.StartScriptPosition.GetFullScript()}", $@"(?i)function(\s+|:\\?)(\w+:)?({Regex.Escape(name)}\b|\$)");

    /// <summary>
    /// Creates a PowerShell function that is bound to the running script or module, and returns it. The definition is temporary, so it
    /// hides no command.
    /// </summary>
    internal static CommandInfo NewFunction(string name, string body) => (CommandInfo)ScriptBlock.Create(
        $"function {name} {{ {body} }} $ExecutionContext.InvokeProvider.Item.Get('Function:{name}')").Invoke().Single().BaseObject;

    internal static bool Contains(string? text, params string[] words) =>
        Array.Exists(words, word => text?.IndexOf(word, StringComparison.OrdinalIgnoreCase) >= 0);

    internal static object? Member(object? owner, string name) =>
        owner?.GetType().GetProperty(name, BindingFlags.Instance | BindingFlags.NonPublic)?.GetValue(owner);

    private static string AsText(CommandParameter parameter) =>
        (parameter.Name is null ? "" : '-' + parameter.Name.Trim('-', ':') + ' ') + AsText(parameter.Value);

    // Formats an argument in PowerShell syntax. Objects of other types give an empty string, because their ToString could run a script.
    private static string AsText(object? value) => ((value as PSObject)?.BaseObject ?? value) switch
    {
        string text => Regex.IsMatch(text, @"^[\w:.*\\/-]+$") ? text : $"'{CodeGeneration.EscapeSingleQuotedStringContent(text)}'",
        bool truth => truth ? "$true" : "$false",
        ValueType or ScriptBlock => $"{value}",
        IList list => string.Join(", ", list.Cast<object?>().Select(each => each is IList ? "" : AsText(each))),
        _ => "",
    };
}
