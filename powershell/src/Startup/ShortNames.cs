using System;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;
using System.Reflection;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Decides whether mkdir, sort or sleep means PowerShell's command, as on Windows, or the Linux program.
/// If the call's text shows that it is for the program, the lookup is left alone. Other calls go to the functions in
/// readers/ShortNames.psm1, which decide by the values of the arguments.
/// </summary>
public static class ShortNames
{
    private const string WindowsPath = @"^[A-Z]:[\\/]|^\\\\\w";

    /// <summary>
    /// Returns whether the arguments of mkdir, sort or sleep are meant for PowerShell's command instead of the Linux program.
    /// <paramref name="hasObjects"/> says whether the piped input has objects other than strings.
    /// </summary>
    public static bool IsForPowerShell(string name, object?[] arguments, bool hasObjects)
    {
        var texts = arguments.SelectMany(each => each as object?[] ?? [each]).Select(each => $"{each}").ToList();
        bool Has(string pattern) => texts.Exists(each => GapWatch.Matches(each, pattern));
        return name switch
        {
            "sleep" => !Has(@"^[\d.]+[smhd]$|^--|^inf") && (arguments.Length < 2 || Has("^-")),
            "sort" => Has("^-(des|pro|uni|cas|top|bot|sta|cul|err|ea$)") || arguments.Any(each => each is ScriptBlock) || !Has(hasObjects ? "^-([^dup]|.[^er])" : "^-"),
            _ => Has(@"^[A-Z]:|\\|^-(pa|n|f|e|wh|co|verb)") || (arguments.Length == 1 && !Has("^-") && texts.TrueForAll(IsOnNode)),
        };
    }

    /// <summary>
    /// Makes $? false after the calling PowerShell function returns. Uses reflection, because the public API would also write an error.
    /// </summary>
    public static void FailCall()
    {
        var runtime = RunningScript.Member(RunningScript.Member(RunningScript.Context, "CurrentCommandProcessor"), "CommandRuntime");
        var pipeline = RunningScript.Member(runtime, "PipelineProcessor");
        pipeline?.GetType().GetProperty("ExecutionFailed", BindingFlags.Instance | BindingFlags.NonPublic)?.SetValue(pipeline, true);
    }

    /// <summary>
    /// If a lookup has found Linux's mkdir, sort or sleep, returns a wrapper function that can run PowerShell's command instead. Returns
    /// null to keep the command that was found.
    /// </summary>
    internal static CommandInfo? FindInPlaceOf(string asked, CommandInfo found)
    {
        if (found is not ApplicationInfo program || Path.GetDirectoryName(program.Path) is not ("/usr/bin" or "/bin")) return null;
        if (asked is "cat" or "cp" or "diff" or "ls" or "mv" or "rm" or "rmdir" or "tee") NoteWindowsPaths(asked);
        if (asked is not ("md" or "mkdir" or "sleep" or "sort") || !TestFolder.HasReaders) return null;
        if (CallsOf(asked) is { Length: > 0 } calls && calls.All(each => IsWrittenForProgram(program.Name, each))) return null;

        // Return a copy of the function that is not bound to its module, so that it sees the caller's mocks, drives and preferences.
        return Readers.Load(program.Name, intoScript: false) is FunctionInfo function ? RunningScript.NewFunction(program.Name, function.Definition) : null;
    }

    // Records a warning for the test if a Linux program such as ls or cp gets a Windows path. On Windows, that name is an alias of a
    // cmdlet.
    private static void NoteWindowsPaths(string name)
    {
        if (CallsOf(name).SelectMany(each => each.CommandElements).Any(each => GapWatch.Matches($"{ValueOf(each) ?? each.Extent.Text.Trim('"')}", WindowsPath)))
        {
            Gaps.NoteMissing($"{name} with a Windows path");
        }
    }

    private static bool IsOnNode(string path) => NodeFolders.Root != null && TestFolder.IsOfComputers(
        Path.Combine(ComputerModule.Engine!.SessionState.Path.CurrentFileSystemLocation.ProviderPath, path));

    private static CommandAst[] CallsOf(string name) => [.. Parser.ParseInput($"{RunningScript.Text}", out _, out _)
        .FindAll(each => each is CommandAst call && call.GetCommandName() == name, searchNestedScriptBlocks: false).Cast<CommandAst>()];

    private static bool IsWrittenForProgram(string name, CommandAst call)
    {
        var arguments = call.CommandElements.Skip(1).Select(ValueOf).ToArray();
        if (name != "sort") return !arguments.Contains(null) && !IsForPowerShell(name, arguments, hasObjects: false);
        var pipeline = ((PipelineAst)call.Parent).PipelineElements;
        var place = pipeline.IndexOf(call);
        return place == 0 || !IsForPowerShell(name, arguments, hasObjects: true) ||
            (arguments.Length == 0 && (IsProgram(pipeline[place - 1]) || IsProgram(pipeline.ElementAtOrDefault(place + 1))));
    }

    private static bool IsProgram(CommandBaseAst? element) => (element as CommandAst)?.GetCommandName() is { } name &&
        ComputerModule.Engine!.InvokeCommand.GetCommands(name, CommandTypes.All, nameIsPattern: false).FirstOrDefault() is ApplicationInfo;

    /// <summary>
    /// Returns the value of a command's argument if it is a parameter name, a constant or a string variable, and otherwise null.
    /// </summary>
    private static object? ValueOf(CommandElementAst element) => element switch
    {
        CommandParameterAst => element.Extent.Text,
        ConstantExpressionAst constant => constant.Value,
        VariableExpressionAst variable => ComputerModule.Engine!.SessionState.PSVariable.GetValue(variable.VariablePath.UserPath) as string,
        _ => null,
    };
}
