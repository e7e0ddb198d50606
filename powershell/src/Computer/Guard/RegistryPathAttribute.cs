using System;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Refuses a path in the host's registry for a cmdlet such as Set-ItemProperty, or notes that the cmdlet reads it.
/// These cmdlets also serve files and variables, in the caller's scope and with the parameters of each provider. A replacement
/// would differ there, so the check is added to the original's own parameters.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class RegistryPathAttribute(string command, bool onlyReads) : ValidateArgumentsAttribute
{
    /// <summary>Uses internals of PowerShell. Should they change, a write still fails beneath it, as "access denied".</summary>
    internal static void AddTo(CmdletInfo cmdlet) =>
        Startup.ParameterChecks.Add(cmdlet, new RegistryPathAttribute(cmdlet.Name, HostCommands.OnlyReads(cmdlet)), "Path", "LiteralPath");

    protected override void Validate(object arguments, EngineIntrinsics engineIntrinsics)
    {
        if (!(arguments as object[] ?? [arguments]).Any(path => IsOfHost($"{path}", engineIntrinsics.SessionState.Path))) return;
        if (onlyReads)
        {
            if (Library.OnWindows && !HostCommands.IsAllowed(command, HostCommands.Registry)) HostAnswers.Note(HostCommands.Registry);
        }
        else if (!SessionGuard.Admit(command, HostCommands.Registry))
        {
            Gaps.NoteMissing($"{command} in the registry");
            throw new ValidationMetadataException(
                $"The key is not simulated, so {command} would change the host instead of {Computer.Name}. {SessionGuard.Remedy(command)}");
        }
    }

    private static bool IsOfHost(string path, PathIntrinsics paths)
    {
        try
        {
            var key = paths.GetUnresolvedProviderPathFromPSPath(path, out var provider, out _);
            return provider.Name is "Registry" or "ClusterRegistry"
                && !Regex.IsMatch(key, @"^(HKEY_LOCAL_MACHINE|HKLM)[\\/]+Cluster([\\/]|$)", RegexOptions.IgnoreCase);
        }
        catch (Exception invalid) when (invalid is RuntimeException or ArgumentException or NotSupportedException or InvalidOperationException)
        {
            return false; // The cmdlet reports it.
        }
    }
}
