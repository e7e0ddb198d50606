using System;
using System.Collections.Concurrent;
using System.IO;
using Microsoft.FailoverClusters.PowerShell.Startup;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Warns, once per command, that a command in a simulated remote session has returned data of the real machine.
/// A session is a separate process, whose programs have no warning stream. So it creates the file host-answers/NAME in the state folder,
/// and the first caller to create host-answers/told/NAME shows the warning. Without CLUSAPI_STATE_DIR, each process warns itself.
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
            // Ignore the error: the test has ended, and is deleting the folder with the pending warnings.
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
