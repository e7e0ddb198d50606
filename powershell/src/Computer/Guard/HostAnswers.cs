using System;
using System.Collections.Concurrent;
using System.IO;
using Microsoft.FailoverClusters.PowerShell.Startup;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Warns, once for each command, that the host has answered in place of a simulated computer.
/// Every session is a process of its own, and its programs have no warning stream. So they leave the file host-answers/NAME in the
/// state folder, and the caller that creates host-answers/told/NAME warns. Without CLUSAPI_STATE_DIR, each process warns itself.
/// </summary>
internal static class HostAnswers
{
    private static readonly ConcurrentDictionary<string, bool> ToldHere = new();

    private static string? Folder => SimulatedComputer.StateFolder is { } state ? Path.Combine(state, "host-answers") : null;

    internal static void Note(string name)
    {
        if (Folder is { } folder) TryCreate(Path.Combine(folder, name));
        else Tell(name, warning => ComputerModule.Engine?.Host.UI?.WriteWarningLine(warning));
    }

    internal static void Tell(string name, Action<string> warn)
    {
        if (!(Folder is { } folder ? TryCreate(Path.Combine(folder, "told", name)) : ToldHere.TryAdd(name, true))) return;
        var source = name == HostCommands.Registry ? @"Outside HKLM:\Cluster, the registry" : name;
        warn($"{source} is not simulated: the answer is the host's, not the simulated computer's.");
    }

    internal static void TellNoted(Action<string> warn)
    {
        try
        {
            if (Folder is not { } folder || !Directory.Exists(folder)) return;
            foreach (var file in Directory.GetFiles(folder)) Tell(Path.GetFileName(file), warn);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The test has ended, and is deleting the folder.
        }
    }

    private static bool TryCreate(string file)
    {
        try
        {
            if (File.Exists(file)) return false;
            Directory.CreateDirectory(Path.GetDirectoryName(file));
            File.Open(file, FileMode.CreateNew).Dispose();
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
