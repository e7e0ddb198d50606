using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Writes advisories, which are warnings that never fail a test, even with -WarningAction Stop.</summary>
internal static class Advisories
{
    /// <summary>Warns that each listed parameter has no effect, if the caller gave it a value other than false, 0 or empty.</summary>
    internal static void AdviseOfNoEffect(this PSCmdlet cmdlet, string why, params string[] parameters)
    {
        foreach (var name in parameters)
        {
            if (cmdlet.MyInvocation.BoundParameters.TryGetValue(name, out var value) && LanguagePrimitives.IsTrue(value))
                cmdlet.WriteAdvisory($"-{name} has no effect, because {why}.");
        }
    }

    /// <summary>
    /// Records for the end of the test that Windows may fail a cmdlet. <paramref name="remedy"/> must not name a specific cluster object.
    /// </summary>
    internal static void Record(string cmdlet, string reason, string remedy) =>
        _ = TestInterface.TrySend("warning add", ("code", 0), ("call", cmdlet), ("reason", reason), ("remedy", remedy), ("advisory", true));

    internal static void WriteAdvisory(this PSCmdlet cmdlet, string text)
    {
        if (!cmdlet.MyInvocation.BoundParameters.TryGetValue("WarningAction", out var chosen)) chosen = cmdlet.GetVariableValue("WarningPreference");
        if (LanguagePrimitives.TryConvertTo(chosen, out ActionPreference action) && action == ActionPreference.Stop) cmdlet.Host.UI?.WriteWarningLine(text);
        else cmdlet.WriteWarning(text);
    }
}
