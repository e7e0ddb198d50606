using System;
using System.IO;
using System.Linq;
using System.Runtime.InteropServices;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Scripts import CimCmdlets and ServerManager by name. Linux has neither, although our modules supply their commands. So a
/// test gets empty modules of those names, at the end of the search path, where they hide none of the user's.
/// </summary>
internal static class WindowsModules
{
    private const string Variable = "PSModulePath";

    internal static void Offer()
    {
        if (RuntimeInformation.IsOSPlatform(OSPlatform.Windows)) return;
        var folder = Path.Combine(Path.GetDirectoryName(typeof(WindowsModules).Assembly.Location), "placeholders");
        var path = $"{Environment.GetEnvironmentVariable(Variable)}";
        if (!path.Split(Path.PathSeparator).Contains(folder)) Environment.SetEnvironmentVariable(Variable, path + Path.PathSeparator + folder);
    }
}
