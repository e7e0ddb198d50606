using System.Diagnostics;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Lists the objects of the local cluster by running clusctl, because the script may not have loaded the clusapi library.
/// </summary>
internal static class ClusterLists
{
    /// <summary>Runs "clusctl KIND list --json", and returns the JSON text of each listed object, or null if clusctl fails.</summary>
    internal static string[]? List(string kind)
    {
        var clusctl = Path.Combine(Path.GetDirectoryName(typeof(ClusterLists).Assembly.Location), "clusctl");
        using var listing = Process.Start(new ProcessStartInfo(clusctl, $"{kind} list --json")
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["CLUSAPI_TRACE"] = "", ["CLUSCTL_BYPASS_FAULTS"] = "1" },
        });
        listing.BeginErrorReadLine();
        var objects = Regex.Split(listing.StandardOutput.ReadToEnd(), @"(?m)^  \{$").Skip(1).ToArray();
        listing.WaitForExit();
        return listing.ExitCode == 0 ? objects : null;
    }

    internal static string Member(string json, string name) => Regex.Unescape(Regex.Match(json, $"\"{name}\": \"(.+)\"").Groups[1].Value);
}
