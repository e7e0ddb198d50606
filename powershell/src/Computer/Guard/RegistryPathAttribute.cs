using System;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// A parameter check that stops cmdlets such as Set-ItemProperty from writing to the real machine's registry, and warns of reads.
/// It is added to the built-in cmdlets, because a replacement would behave differently for files, variables and other providers.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class RegistryPathAttribute(string command, bool onlyReads) : ValidateArgumentsAttribute
{
    /// <summary>
    /// Attaches the registry check to a cmdlet's -Path and -LiteralPath, through PowerShell's internals. Should those change, writes still
    /// fail, as "access denied".
    /// </summary>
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
            return false; // Ignore an invalid path here, because the cmdlet itself reports the error.
        }
    }
}
