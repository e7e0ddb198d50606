using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Asks the table of src/base/leniencies.hpp, for what a cmdlet judges itself. A rule is the name of a row.</summary>
internal static class StrictMode
{
    /// <summary>Ends the remedy of a rule whose code is our choice.</summary>
    internal const string CodeIsOurs = " (Windows' own code is unpublished.)";

    /// <summary>Tells whether Windows' behavior applies. False, too, if the library cannot read its configuration.</summary>
    internal static bool Selects(string rule) => TestInterface.TrySend("strict check", ("rule", rule))?.Member("selected") == "true";

    /// <summary>The same for a rule that also depends on the cluster.</summary>
    internal static bool SelectsFor(string rule, string cluster) => TestInterface.Request(cluster, "strict check", ("rule", rule)).Member("selected") == "true";

    /// <summary>Throws in strict mode, and otherwise warns.</summary>
    internal static void Refuse(string rule, uint code, string cmdlet, string reason, string remedy)
    {
        if (Selects(rule)) throw new Win32Failure(code, $"{reason} {remedy}");
        Warn(code, cmdlet, reason, remedy);
    }

    /// <summary>The same where PowerShell refuses the command, and not the cluster.</summary>
    internal static void RefuseCommand(string rule, uint code, string cmdlet, string? errorId, string reason, string remedy)
    {
        var category = code == Win32.AccessDenied ? ErrorCategory.PermissionDenied : ErrorCategory.InvalidOperation;
        if (Selects(rule)) throw new ClusterCmdletException(errorId, category, $"{reason} {remedy}");
        Warn(code, cmdlet, reason, remedy);
    }

    /// <summary>Leaves a warning for the report of the test. The remedy must name no object.</summary>
    internal static void Warn(uint code, string cmdlet, string reason, string remedy) =>
        _ = TestInterface.TrySend("warning add", ("code", code), ("call", cmdlet), ("reason", reason), ("remedy", remedy));

    /// <summary>The same for a warning that fails no test.</summary>
    internal static void Advise(string cmdlet, string reason, string remedy) =>
        _ = TestInterface.TrySend("warning add", ("code", 0), ("call", cmdlet), ("reason", reason), ("remedy", remedy), ("advisory", true));
}
