using System;
using System.Collections.Concurrent;
using System.IO;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Records the unsimulated Windows features that a script needs, for the test's final warning.
/// It sees first-chance exceptions, so neither catch nor -ErrorAction hides one.
/// </summary>
internal static class GapWatch
{
    private const string OnlyOnWindows = @"^Microsoft\.PowerShell\.\w+ (Com|ComObject|ComputerName|Cn)$";

    private static readonly ConcurrentDictionary<string, string> OnlyAskedFor = new(StringComparer.OrdinalIgnoreCase);

    [ThreadStatic]
    private static (string? Last, string? Retry) lookups;

    /// <summary>Returns whether this lookup is PowerShell's automatic retry of an unknown command name with the prefix "get-".</summary>
    internal static bool IsRetry(string command) => command == lookups.Retry;

    internal static void BeforeLookup(string command)
    {
        if (command == "get-" + lookups.Last) lookups.Retry = command;
        else if (command == lookups.Retry) lookups.Retry = null;
        lookups.Last = command;
    }

    internal static void AfterLookup(CommandInfo found)
    {
        // Withdraw the "missing command" warning if the test had only probed with Get-Command, and has since defined a stub.
        if (OnlyAskedFor.TryRemove(found.Name, out var asked)) Gaps.ForgetMissing(asked);
    }

    internal static void OnException(Exception thrown)
    {
        var missing = thrown switch
        {
            CommandNotFoundException command => NameOf(command.CommandName),
            System.Management.Automation.DriveNotFoundException drive when Matches(drive.ItemName, "^([A-Z]|HKLM|HKCU|Cert|WSMan)$") => $"drive {drive.ItemName}:",
            ParameterBindingException { ErrorId: "NamedParameterNotFound", CommandInvocation.MyCommand: { } command } binding
                when Readers.Includes(command) || (command is CmdletInfo && Matches($"{command.ModuleName} {binding.ParameterName}", OnlyOnWindows))
                => $"{command.Name} -{binding.ParameterName}",
            PlatformNotSupportedException { Source: { } assembly } when RunningScript.Cmdlet is null or { MyInvocation.MyCommand.Name: "New-Object" }
                && RunningScript.Text != null => assembly,
            ExtendedTypeSystemException { InnerException: PlatformNotSupportedException ofMethod } => ofMethod.Source,
            ExtendedTypeSystemException { InnerException: DllNotFoundException library } => $"library {QuotedIn(library.Message)}",
            FileNotFoundException or DirectoryNotFoundException when thrown.Message.Contains("/C:") => "C: in .NET methods",
            ItemNotFoundException file when RunningScript.Cmdlet?.MyInvocation.MyCommand?.Name == "Add-Type" => $"assembly {Path.GetFileName(file.ItemName)}",
            ScriptRequiresException { MissingPSSnapIns: { Count: > 0 } modules } => $"module {QuotedIn(modules[0])}",
            RuntimeException type when type.Message.Contains("[") && Matches(type.ErrorRecord.FullyQualifiedErrorId, "^TypeNotFound") => TypeIn(type.Message),
            _ => null,
        };
        if (missing != null && !RunningScript.IsPester) Gaps.NoteMissing(missing);
    }

    private static string? NameOf(string? command)
    {
        if (command is null || IsRetry(command)) return null;
        var isQuestion = RunningScript.Cmdlet?.MyInvocation.MyCommand?.Name == "Get-Command";

        // Match only names that could be Windows commands. Skip script files, and the module-qualified Get-Command probes with which our
        // cmdlets find the built-in ones.
        var pattern = isQuestion ? @"^(\w+-\w+|[\w-]+\.exe)$" : @"^(\w[\w.-]*\\)?[\w-]+$|[\w-]+\.(exe|com)$";
        var name = Regex.Match(command, pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant).Value;
        if (name.Length == 0 || (RunningScript.Text is null && !RunningScript.PipelineHas(command))) return null;
        if (isQuestion) OnlyAskedFor[name] = name;
        else OnlyAskedFor.TryRemove(name, out _);
        return name;
    }

    private static string QuotedIn(string message) => Regex.Replace(message, "(?s)^.*?'(.*?)'.*", "$1");

    // Returns the missing type that an error message names, or null. Ignores a type outside Microsoft.* and System.* if the script uses
    // Add-Type, because it may be about to compile that type.
    private static string? TypeIn(string message) => Regex.Match(message, @"\[[\w.+]+\]").Value is { Length: > 0 } type &&
        (Matches(type, @"^.(Microsoft|System)\.") || !RunningScript.Mentions("Add-Type")) ? type : null;

    internal static bool Matches(string text, string pattern) => Regex.IsMatch(text, pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
}
