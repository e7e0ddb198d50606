using System.IO;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// The default folders for the logs and reports that cmdlets write: a simulated computer's folders during a test, and otherwise the
/// temporary folder.
/// </summary>
internal static class DefaultFolders
{
    internal static string Reports => ReportsOf(null) ?? Path.GetTempPath();

    /// <summary>
    /// The folder for Test-Cluster's report, which scripts expect in $env:TEMP. On Windows, a test does not redirect that variable.
    /// </summary>
    internal static string Validation => Library.OnWindows ? Path.GetTempPath() : Temporary;

    internal static string Temporary => TestFolder.OnComputer(null, TestFolder.Temporary) ?? Path.GetTempPath();

    /// <summary>Creates and returns a simulated computer's Windows\Cluster\Reports folder. Returns null outside a test.</summary>
    internal static string? ReportsOf(string? computer) => TestFolder.OnComputer(computer, TestFolder.Reports);
}
