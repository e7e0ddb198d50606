using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

public enum InstallState
{
    Available,
    Installed,
}

/// <summary>
/// A Windows feature of a simulated computer. The cluster management tools always count as installed, because this module provides them.
/// </summary>
public sealed class WindowsFeature
{
    internal const string Clustering = "Failover-Clustering";
    private const string Tools = "RSAT-Clustering";

    private WindowsFeature(string name, string displayName, bool installed = true) =>
        (Name, DisplayName, Installed) = (name, displayName, installed);

    public string DisplayName { get; }

    public string Name { get; }

    public InstallState InstallState => Installed ? InstallState.Installed : InstallState.Available;

    public bool Installed { get; }

    public string FeatureType => "Feature";

    public string[] SubFeatures => Name == Tools ? All(true).Select(each => each.Name).Except([Clustering, Tools]).ToArray() : [];

    public override string ToString() => Name;

    /// <summary>
    /// Returns the computer's features that match the patterns. There is no catalog of Windows features, so any unknown literal name is
    /// reported as available.
    /// </summary>
    internal static WindowsFeature[] Select(SimulatedComputer computer, string[] patterns)
    {
        var ignoringCase = System.StringComparer.OrdinalIgnoreCase;
        var installed = computer.Facts("features").Select(each => each.Value).ToList();
        var own = All(installed.Contains(Clustering));
        var others = installed.Concat(patterns.Where(each => !WildcardPattern.ContainsWildcardCharacters(each))).Except(own.Select(each => each.Name), ignoringCase);
        return own.Concat(others.Select(name => new WindowsFeature(name, name, installed.Contains(name))))
            .Where(each => patterns.Any(pattern => new WildcardPattern(pattern, WildcardOptions.IgnoreCase).IsMatch(each.Name))).ToArray();
    }

    internal static WindowsFeature[] All(bool hasClustering) =>
    [
        new(Clustering, "Failover Clustering", hasClustering),
        new(Tools, "Failover Clustering Tools"),
        new(Tools + "-Mgmt", "Failover Cluster Management Tools"),
        new(Tools + "-PowerShell", "Failover Cluster Module for Windows PowerShell"),
        new(Tools + "-AutomationServer", "Failover Cluster Automation Server"),
        new(Tools + "-CmdInterface", "Failover Cluster Command Interface"),
    ];
}

public sealed class FeatureOperationResult
{
    internal FeatureOperationResult(WindowsFeature[] changed) => FeatureResult = changed;

    public bool Success => true;

    public string RestartNeeded => "No";

    public string ExitCode => FeatureResult.Length == 0 ? "NoChangeNeeded" : "Success";

    public WindowsFeature[] FeatureResult { get; }
}
