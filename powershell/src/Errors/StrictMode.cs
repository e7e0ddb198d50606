using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Applies strict mode, in which the simulation rejects what Windows rejects instead of only warning. Each rule is named after its row in
/// src/base/leniencies.inc.
/// </summary>
internal static class StrictMode
{
    /// <summary>A suffix for error messages whose error code is this project's guess.</summary>
    internal const string CodeIsOurs = " (Windows' own code is unpublished.)";

    /// <summary>
    /// Returns whether strict mode enforces the named rule, so that the cmdlet must behave as on Windows. False if the configuration is
    /// unreadable.
    /// </summary>
    internal static bool Selects(string rule) => TestInterface.TrySend("strict check", ("rule", rule))?.Member("selected") == "true";

    /// <summary>
    /// Returns whether the named strict-mode rule is enforced for a cluster. Use this for a rule that always applies to real clusters.
    /// </summary>
    internal static bool SelectsFor(string rule, string cluster) => TestInterface.Request(cluster, "strict check", ("rule", rule)).Member("selected") == "true";

    /// <summary>
    /// Handles a request that Windows would reject: throws the Win32 error if strict mode enforces the rule, and otherwise records a
    /// warning.
    /// </summary>
    internal static void Refuse(string rule, uint code, string cmdlet, string reason, string remedy)
    {
        if (Selects(rule)) throw new Win32Failure(code, $"{reason} {remedy}");
        Warn(code, cmdlet, reason, remedy);
    }

    /// <summary>
    /// Handles a command that PowerShell on Windows would reject: throws a cmdlet error if strict mode enforces the rule, and otherwise
    /// records a warning.
    /// </summary>
    internal static void RefuseCommand(string rule, uint code, string cmdlet, string? errorId, string reason, string remedy)
    {
        var category = code == Win32.AccessDenied ? ErrorCategory.PermissionDenied : ErrorCategory.InvalidOperation;
        if (Selects(rule)) throw new ClusterCmdletException(errorId, category, $"{reason} {remedy}");
        Warn(code, cmdlet, reason, remedy);
    }

    /// <summary>
    /// Records a warning that is reported when the test ends. <paramref name="remedy"/> must not name a specific cluster object.
    /// </summary>
    internal static void Warn(uint code, string cmdlet, string reason, string remedy) =>
        _ = TestInterface.TrySend("warning add", ("code", code), ("call", cmdlet), ("reason", reason), ("remedy", remedy));

    /// <summary>Records an advisory: a warning that is reported when the test ends, but never fails the test.</summary>
    internal static void Advise(string cmdlet, string reason, string remedy) =>
        _ = TestInterface.TrySend("warning add", ("code", 0), ("call", cmdlet), ("reason", reason), ("remedy", remedy), ("advisory", true));
}
