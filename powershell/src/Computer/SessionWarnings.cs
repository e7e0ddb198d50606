using System;
using System.IO;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Shows the standard error of a simulated remote session as warnings in the calling script. clusctl redirects that output to a file,
/// because PowerShell would treat it as a broken connection. Thread-safe.
/// </summary>
internal sealed class SessionWarnings
{
    private const string Prefix = "Warning: ";

    private readonly object gate = new();
    private long told;

    /// <summary>
    /// The file that collects the session's standard error. During a test it is in the state folder, so it is deleted even if the session
    /// is never closed.
    /// </summary>
    internal string File { get; } = Path.Combine(SimulatedComputer.StateFolder ?? Path.GetTempPath(), $"session-{Guid.NewGuid():N}.log");

    /// <summary>
    /// Calls <paramref name="warn"/> for each new complete line of the session's standard error. With <paramref name="isLast"/>, also
    /// deletes the file.
    /// </summary>
    internal void Tell(Action<string> warn, bool isLast = false)
    {
        foreach (var line in ReadNew(isLast).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries))
        {
            warn(line.StartsWith(Prefix, StringComparison.Ordinal) ? line.Substring(Prefix.Length) : line);
        }
    }

    private string ReadNew(bool isLast)
    {
        lock (gate)
        {
            try
            {
                using var file = new FileStream(File, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, 4096,
                    isLast ? FileOptions.DeleteOnClose : FileOptions.None);
                using var rest = new MemoryStream();
                file.Position = told;
                file.CopyTo(rest);
                var bytes = rest.ToArray();
                var count = isLast ? bytes.Length : Array.LastIndexOf(bytes, (byte)'\n') + 1;
                told += count;
                return Encoding.UTF8.GetString(bytes, 0, count);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                return string.Empty; // The error file is unreadable if the session never started, or its test has ended.
            }
        }
    }
}
