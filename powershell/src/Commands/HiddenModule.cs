using System;
using System.IO;
using System.Linq;
using System.Management.Automation.Host;
using System.Threading;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Warns an administrator that this module hides Microsoft's FailoverClusters module, which has the same name.</summary>
internal static class HiddenModule
{
    private static int looked;

    /// <summary>
    /// Warns once per process if Microsoft's module is installed too, unless CLUSAPI_STATE_DIR or CLUSAPI_CONFIG is set. Writes directly to
    /// the host, so that -WarningAction can neither suppress the warning nor make it an error.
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

    // Returns the folder of Microsoft's FailoverClusters module, or null. Avoids Path.Combine, which in .NET Framework throws at a stray
    // quote in PSModulePath.
    private static string? Find() => Variable("PSModulePath").Split(Path.PathSeparator)
        .Append(Environment.SystemDirectory + @"\WindowsPowerShell\v1.0\Modules")
        .Select(modules => modules + Path.DirectorySeparatorChar + "FailoverClusters")
        .FirstOrDefault(folder => File.Exists(folder + "/FailoverClusters.psd1") && !IsOurs(folder));

    private static bool IsOurs(string folder) => File.Exists(folder + "/clusctl") || File.Exists(folder + "/clusctl.exe");
}
