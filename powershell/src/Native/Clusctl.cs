using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Runs the clusctl program from the module's folder, which imports and exports cluster files for the cmdlets.</summary>
internal static class Clusctl
{
    /// <summary>
    /// Runs a clusctl command, and returns its standard output. If the command fails, throws with clusctl's error message.
    /// </summary>
    internal static string Call(string? cluster, IEnumerable<string> command, IEnumerable<string>? words = null, Action<string>? warn = null)
    {
        var path = Path.Combine(Library.Folder, Library.OnWindows ? "clusctl.exe" : "clusctl");
        if (!File.Exists(path)) throw new ClusterCmdletException(null, ErrorCategory.NotInstalled, $"The module's program is missing: {path}");
        var line = (cluster is null ? Array.Empty<string>() : new[] { "--cluster", cluster })
            .Concat(command).Append("--").Concat(words ?? Array.Empty<string>());
        var run = new ClusctlRun(path, line);
        if (run.ExitCode != 0) throw new ClusterCmdletException(null, ErrorCategory.InvalidOperation, run.Error, run.Code);
        foreach (var text in run.Notes.Concat(run.Warnings.Select(each => each.Text))) warn?.Invoke(text);
        return run.Output;
    }
}
