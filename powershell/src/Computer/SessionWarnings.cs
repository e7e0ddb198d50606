using System;
using System.IO;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// The standard error of a session's processes, such as warnings of clusctl and traces. PowerShell would take any such line for a
/// broken connection, so clusctl appends them to a file, and the caller shows them as warnings. Any thread may ask.
/// </summary>
internal sealed class SessionWarnings
{
    private const string Prefix = "Warning: ";

    private readonly object gate = new();
    private long told;

    /// <summary>It is in the test's state folder, if there is one, so that a session that is never closed leaves nothing behind.</summary>
    internal string File { get; } = Path.Combine(SimulatedComputer.StateFolder ?? Path.GetTempPath(), $"session-{Guid.NewGuid():N}.log");

    /// <summary>Passes on the whole lines that are new. <paramref name="isLast"/> deletes the file.</summary>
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
                return string.Empty; // The session never started, or its test has ended.
            }
        }
    }
}
