using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>An advisory is a warning that fails no test, not even one that stops at warnings.</summary>
internal static class Advisories
{
    /// <summary>Advises of those parameters that ask for something: false, 0 and an empty value do not.</summary>
    internal static void AdviseOfNoEffect(this PSCmdlet cmdlet, string why, params string[] parameters)
    {
        foreach (var name in parameters)
        {
            if (cmdlet.MyInvocation.BoundParameters.TryGetValue(name, out var value) && LanguagePrimitives.IsTrue(value))
                cmdlet.WriteAdvisory($"-{name} has no effect, because {why}.");
        }
    }

    internal static void WriteAdvisory(this PSCmdlet cmdlet, string text)
    {
        if (!cmdlet.MyInvocation.BoundParameters.TryGetValue("WarningAction", out var chosen)) chosen = cmdlet.GetVariableValue("WarningPreference");
        if (LanguagePrimitives.TryConvertTo(chosen, out ActionPreference action) && action == ActionPreference.Stop) cmdlet.Host.UI?.WriteWarningLine(text);
        else cmdlet.WriteWarning(text);
    }
}
