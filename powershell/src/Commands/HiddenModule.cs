using System;
using System.IO;
using System.Linq;
using System.Management.Automation.Host;
using System.Threading;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Tells an administrator that this module has taken the place of Microsoft's, which has the same name.</summary>
internal static class HiddenModule
{
    private static int looked;

    /// <summary>
    /// Warns once in a process, unless the user has chosen a state folder or a configuration. The warning goes to the host:
    /// -WarningAction must neither swallow it nor turn it into a failure.
    /// </summary>
    internal static void WarnOnce(PSHost host)
    {
        if (Variable("CLUSAPI_STATE_DIR").Length + Variable("CLUSAPI_CONFIG").Length > 0) return;
        if (Interlocked.Exchange(ref looked, 1) != 0 || Find() is not { } other) return;
        host.UI?.WriteWarningLine(
            $"This is the FailoverClusters module of clusapi, in {Library.Folder}. It does not manage Windows clusters, and it hides " +
            $"the module in {other}. To use that one, remove this one from PSModulePath. To test without this warning, set CLUSAPI_STATE_DIR.");
    }

    private static string Variable(string name) => Environment.GetEnvironmentVariable(name) ?? string.Empty;

    // Path.Combine of .NET Framework would throw at a stray quote in PSModulePath.
    private static string? Find() => Variable("PSModulePath").Split(Path.PathSeparator)
        .Append(Environment.SystemDirectory + @"\WindowsPowerShell\v1.0\Modules")
        .Select(modules => modules + Path.DirectorySeparatorChar + "FailoverClusters")
        .FirstOrDefault(folder => File.Exists(folder + "/FailoverClusters.psd1") && !IsOurs(folder));

    private static bool IsOurs(string folder) => File.Exists(folder + "/clusctl") || File.Exists(folder + "/clusctl.exe");
}
