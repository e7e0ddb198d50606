using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Detects queries for Windows features that a cluster's roles need, such as Hyper-V. Real nodes would have them, but simulated roles
/// install none.
/// </summary>
internal static class FeaturesOfRoles
{
    private static readonly (string ResourceType, string Feature)[] Needs =
    [
        ("Virtual Machine", "Hyper-V"), ("Virtual Machine Replication Broker", "Hyper-V"), ("File Server", "FS-FileServer"),
        ("Scale Out File Server", "FS-FileServer"), ("iSCSI Target Server", "FS-iSCSITarget-Server"), ("NFS Share", "FS-NFS-Service"),
        ("Distributed File System", "FS-DFS-Namespace"), ("DFS Replicated Folder", "FS-DFS-Replication"), ("DHCP Service", "DHCP"),
        ("WINS Service", "WINS"), ("MSMQ", "MSMQ-Server"),
    ];

    /// <summary>
    /// Records a warning for the test for each feature that the script queried, and that a role needs, but that is not installed.
    /// </summary>
    internal static void NoteGaps(SimulatedComputer computer, string[] patterns, IEnumerable<WindowsFeature> found)
    {
        var lacking = Needs.Where(each => patterns.Any(pattern => new WildcardPattern(pattern, WildcardOptions.IgnoreCase).IsMatch(each.Feature)) &&
            !found.Any(feature => feature.Installed && SimulatedComputer.Same(feature.Name, each.Feature))).ToList();
        if (lacking.Count == 0 || !computer.IsKnown) return;
        var shown = TestInterface.Send(string.Empty, "computer show", ("name", computer.Name));
        if (shown.Member("membership") != "Node") return;
        var types = TestInterface.Send(shown.Member("cluster")!, "cluster show", ("with", (string[])["resources"]))
            .Element("resources")?.Elements().Select(each => each.Member("type")).ToList() ?? [];
        foreach (var (_, feature) in lacking.Where(each => types.Exists(type => SimulatedComputer.Same(type, each.ResourceType))))
        {
            Gaps.NoteMissing($"feature {feature}");
        }
    }
}
