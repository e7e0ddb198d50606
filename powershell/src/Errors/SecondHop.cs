using System;
using System.Collections.Generic;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Simulates the second-hop restriction: a remote session cannot authenticate to another computer unless its credentials were delegated. An
/// environment variable records this, so the session's jobs and child shells inherit it.
/// </summary>
internal static class SecondHop
{
    private const string BlockedVariable = "CLUSAPI_SESSION_WITHOUT_CREDENTIALS";
    private const string DelegationVariable = "CLUSAPI_KERBEROS_DELEGATION";

    // The cmdlets that, according to Microsoft's documentation, cannot run in a remote session without CredSSP.
    private static readonly HashSet<string> Cmdlets =
    [
        "Add-ClusterFileServerRole", "Add-ClusterGenericApplicationRole", "Add-ClusterGenericScriptRole", "Add-ClusterGenericServiceRole",
        "Add-ClusterNode", "Add-ClusterResourceType", "Add-ClusterScaleOutFileServerRole", "Add-ClusterVirtualMachineRole",
        "Clear-ClusterDiskReservation", "Clear-ClusterNode", "Get-ClusterLog", "Move-ClusterVirtualMachineRole", "New-Cluster",
        "Remove-Cluster", "Remove-ClusterNode", "Start-Cluster", "Start-ClusterNode", "Stop-ClusterNode",
    ];

    internal static void MarkSession(IDictionary<string, string> environment, bool hasCredentials) =>
        environment[BlockedVariable] = hasCredentials || Environment.GetEnvironmentVariable(DelegationVariable) == "1" ? "0" : "1";

    /// <summary>
    /// Returns whether a -Credential argument holds a real credential. Wrapper scripts often pass [pscredential]::Empty to mean none.
    /// </summary>
    internal static bool IsCredential(object? given) => ((given as PSObject)?.BaseObject ?? given) is not (null or PSCredential { UserName: null or "" });

    internal static void CheckCmdlet(string cmdlet)
    {
        if (Cmdlets.Contains(cmdlet)) Check(cmdlet);
    }

    /// <summary>
    /// Checks a command that contacts another computer. In a remote session without delegated credentials, throws in strict mode, and
    /// otherwise warns.
    /// </summary>
    internal static void Check(string command)
    {
        if (Environment.GetEnvironmentVariable(BlockedVariable) != "1") return;
        StrictMode.RefuseCommand("second-hop", Win32.AccessDenied, command, null,
            $"{command} needs a second hop, but this remote session has no credentials to pass on.",
            $"Open the session with -Authentication Credssp. If your domain delegates by Kerberos, set {DelegationVariable}=1.");
    }
}
