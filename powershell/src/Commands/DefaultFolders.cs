using System.IO;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Where cmdlets write unless they get a path: under `clusctl run` or a fixture, the folders of a computer; else the temporary folder.</summary>
internal static class DefaultFolders
{
    internal static string Reports => ReportsOf(null) ?? Path.GetTempPath();

    /// <summary>Windows writes the report of a validation to $env:TEMP, and scripts look for it there. On Windows, a test keeps that variable.</summary>
    internal static string Validation => Library.OnWindows ? Path.GetTempPath() : Temporary;

    internal static string Temporary => TestFolder.OnComputer(null, TestFolder.Temporary) ?? Path.GetTempPath();

    /// <summary>Returns null outside a test.</summary>
    internal static string? ReportsOf(string? computer) => TestFolder.OnComputer(computer, TestFolder.Reports);
}
