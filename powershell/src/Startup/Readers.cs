using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Loads the script modules of the folder "readers". They are not in PSModulePath, because importing a whole module would replace
/// the user's functions. Instead, a lookup that has found nothing imports that one command.
/// </summary>
internal static class Readers
{
    private static readonly string Folder = Path.Combine(Path.GetDirectoryName(typeof(Readers).Assembly.Location), "readers");

    private static readonly Lazy<ILookup<string, string>> Files = new(() => Exports().ToLookup(each => each.Name, each => each.File, StringComparer.OrdinalIgnoreCase));

    internal static bool Includes(CommandInfo command) => command.Module?.ModuleBase == Folder;

    /// <summary>Returns null if no reader has this name, or the script has a stub for it.</summary>
    internal static CommandInfo? Import(string name) =>
        Files.Value.Contains(name) && !RunningScript.LooksBeforeDefining(name) ? Load(name, intoScript: true) : null;

    /// <summary>Serves a name such as Hyper-V\Get-VM, unless the system or the user has that module.</summary>
    internal static CommandInfo? FindQualified(string qualified) =>
        qualified.Split('\\') is { Length: 2 } parts && WindowsModules.IsPlaceholder(parts[0]) &&
        !ComputerModule.Engine!.InvokeCommand.GetCommands(qualified, CommandTypes.All, nameIsPattern: false).Any() ? Load(parts[1], intoScript: false) : null;

    /// <summary>Returns the function for a Linux program that has the name of an alias of Windows, or null.</summary>
    internal static CommandInfo? FindInPlaceOf(string asked, CommandInfo found) =>
        asked is "sort" or "sleep" or "mkdir" && found is ApplicationInfo program && Path.GetDirectoryName(program.Path) is "/usr/bin" or "/bin"
            ? Load(asked, intoScript: false) : null;

    private static CommandInfo? Load(string name, bool intoScript)
    {
        if (Files.Value[name].FirstOrDefault() is not { } file) return null;
        var imported = intoScript ? name : "-";
        using var shell = System.Management.Automation.PowerShell.Create(RunspaceMode.CurrentRunspace);
        var module = shell.AddCommand(@"Microsoft.PowerShell.Core\Import-Module").AddParameter("Name", file).AddParameter("Global")
            .AddParameter("Function", imported).AddParameter("Alias", imported).AddParameter("PassThru").AddParameter("Verbose", false)
            .Invoke<PSModuleInfo>().FirstOrDefault();
        return module?.ExportedCommands[name];
    }

    private static IEnumerable<(string Name, string File)> Exports() =>
        from file in Directory.Exists(Folder) ? Directory.GetFiles(Folder, "*.psm1") : []
        from Match name in Regex.Matches(Regex.Match(File.ReadAllText(file), "(?ms)^Export-ModuleMember(.*)").Groups[1].Value, @"(?<=\s)\w[\w.-]*")
        select (name.Value, file);
}
