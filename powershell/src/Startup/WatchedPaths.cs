using System;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Detects file paths that behave differently in the simulation than on Windows, and records them for the test's final warning.
/// </summary>
internal static class WatchedPaths
{
    // The folder in which the simulated Hyper-V commands claim that each virtual machine's disk file is.
    private const string FolderOfDisks = "Virtual Hard Disks";

    /// <summary>Records a warning for the test if a path that a cmdlet is about to use would behave differently on Windows.</summary>
    internal static void Examine(string command, string path, bool isDestination)
    {
        if (NodeFolders.Root is not { } root || Resolve(path) is not { } full) return;
        if (PartsBelow(root, full) is not { } parts)
        {
            ExamineOutsideDrive(root, path, full);
            return;
        }

        if (!isDestination && MissesDiskOfMachine(command, parts, full)) Gaps.NoteMissing("the file of a virtual machine's disk");
        if (parts.Length > 0 && SameName(parts[0], TestFolder.SharedStorage))
        {
            var volume = parts.ElementAtOrDefault(1) ?? (command == "Get-ChildItem" ? "*" : "");
            if (Array.Exists(SharedVolumes.ListInaccessible(root), PatternOf(volume).IsMatch)) Gaps.NoteMissing("the folder of a CSV that is not accessible");
        }

        // Warn of a path that differs from an existing file only in case. Skip all-uppercase C:/ paths, which Copy-Item generates itself
        // when it copies from a session.
        if (!Regex.IsMatch(path, @"^C:/\P{Ll}*$")) TestFolder.Try(() => NoteOtherCase(root, parts));
    }

    // Records a warning for the test if a path leads to the real machine's root or, in a session, to another simulated computer's drive. On
    // Windows, both would stay on the current computer's drive.
    private static void ExamineOutsideDrive(string root, string path, string full)
    {
        var isInSession = TestFolder.Variable(ComputerModule.SessionVariable) != null;
        if (full.StartsWith("/", StringComparison.Ordinal) && (Regex.IsMatch(path, @"^\\(?!\\)") || (isInSession && full == "/")))
        {
            Gaps.NoteMissing(@"the root of the current drive (\ is the host's)");
        }

        var computers = Path.GetDirectoryName(Path.GetDirectoryName(root));
        if (isInSession && PartsBelow(computers, full) is { Length: > 1 } parts && parts[1] == "C" && parts.ElementAtOrDefault(2) != TestFolder.SharedStorage)
        {
            Gaps.NoteMissing($"a path into the folders of {parts[0]} in a session on {Path.GetFileName(Path.GetDirectoryName(root))}");
        }
    }

    // Returns whether a path refers to a simulated virtual machine's .vhdx file, which does not exist unless the test creates it. New-Item
    // and similar cmdlets are exempt.
    private static bool MissesDiskOfMachine(string command, string[] parts, string full)
    {
        var at = Array.FindLastIndex(parts, each => SameName(each, FolderOfDisks));
        if (at < 0 || at < parts.Length - 2 || command is "New-Item" or "Set-Content" or "Add-Content" or "Out-File" || File.Exists(full)) return false;
        var file = parts.ElementAtOrDefault(at + 1) ?? (command == "Get-ChildItem" ? "*" : "");
        var folder = at == parts.Length - 1 ? full : Path.GetDirectoryName(full);
        var pattern = PatternOf(file);
        bool IsMissing(string disk) => pattern.IsMatch(disk) && !File.Exists(Path.Combine(folder, disk));
        return file.Length > 0 && (ClusterLists.List("resource") ?? []).Where(each => ClusterLists.Member(each, "type") == "Virtual Machine")
            .Any(each => IsMissing(Regex.Replace(ClusterLists.Member(each, "name"), "^Virtual Machine ", "") + ".vhdx"));
    }

    private static WildcardPattern PatternOf(string name) =>
        new(name.IndexOfAny(['*', '?']) >= 0 ? name.Replace("[", "`[") : WildcardPattern.Escape(name), WildcardOptions.IgnoreCase);

    private static string[]? PartsBelow(string folder, string full) =>
        (full + '/').StartsWith(folder + '/', StringComparison.Ordinal) ? full.Substring(folder.Length).Split(['/'], StringSplitOptions.RemoveEmptyEntries) : null;

    private static string? Resolve(string path)
    {
        try
        {
            return ComputerModule.Engine?.SessionState.Path.GetUnresolvedProviderPathFromPSPath(path);
        }
        catch (Exception invalid) when (invalid is RuntimeException or ArgumentException or InvalidOperationException or NotSupportedException)
        {
            return null; // Ignore an invalid path here, because the cmdlet itself reports the error.
        }
    }

    private static void NoteOtherCase(string folder, string[] parts)
    {
        foreach (var part in parts)
        {
            var next = Path.Combine(folder, part);
            if (File.Exists(next)) return;
            if (!Directory.Exists(next))
            {
                var meant = Directory.EnumerateFileSystemEntries(folder).Select(Path.GetFileName).FirstOrDefault(each => SameName(each, part));
                if (meant != null) Gaps.NoteMissing($"the spelling {part} of the file name {meant}");
                return;
            }

            folder = next;
        }
    }

    private static bool SameName(string a, string b) => a.Equals(b, StringComparison.OrdinalIgnoreCase);
}
