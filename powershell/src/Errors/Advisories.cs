using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>An advisory is a warning that fails no test, not even one that stops at warnings.</summary>
internal static class Advisories
{
    internal static void WriteAdvisory(this PSCmdlet cmdlet, string text)
    {
        if (!cmdlet.MyInvocation.BoundParameters.TryGetValue("WarningAction", out var chosen)) chosen = cmdlet.GetVariableValue("WarningPreference");
        if (LanguagePrimitives.TryConvertTo(chosen, out ActionPreference action) && action == ActionPreference.Stop) cmdlet.Host.UI?.WriteWarningLine(text);
        else cmdlet.WriteWarning(text);
    }
}
