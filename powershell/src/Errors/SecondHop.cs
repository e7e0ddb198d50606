using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Simulates the second-hop restriction: a remote session cannot authenticate to another computer or to Active Directory, unless its
/// credentials were delegated. An environment variable records this, so the session's jobs and child shells inherit it.
/// </summary>
internal static class SecondHop
{
    private const string BlockedVariable = "CLUSAPI_SESSION_WITHOUT_CREDENTIALS";
    private const string DelegationVariable = "CLUSAPI_KERBEROS_DELEGATION";
    private const string Remedy = $"Open the session with -Authentication Credssp. If your domain delegates by Kerberos, set {DelegationVariable}=1.";

    internal static bool IsBlocked => Environment.GetEnvironmentVariable(BlockedVariable) == "1";

    internal static void MarkSession(IDictionary<string, string> environment, bool hasCredentials) =>
        environment[BlockedVariable] = hasCredentials || Environment.GetEnvironmentVariable(DelegationVariable) == "1" ? "0" : "1";

    /// <summary>
    /// Returns whether a -Credential argument holds a real credential. Wrapper scripts often pass [pscredential]::Empty to mean none.
    /// </summary>
    internal static bool IsCredential(object? given) => ((given as PSObject)?.BaseObject ?? given) is not (null or PSCredential { UserName: null or "" });

    /// <summary>Throws in a remote session without delegated credentials. <paramref name="target"/> is what the command contacts.</summary>
    internal static void Check(string command, string target)
    {
        if (!IsBlocked) return;
        throw new ClusterCmdletException(null, ErrorCategory.PermissionDenied,
            $"{command} needs a second hop to {target}, but this remote session has no credentials to pass on. {Remedy}");
    }

    internal static void CheckDirectory(string command) => Check(command, "Active Directory");

    /// <summary>Checks a command that contacts each of these computers. The session's own computer needs no second hop.</summary>
    internal static void CheckComputers(string command, IEnumerable<string> computers)
    {
        if (IsBlocked && computers.FirstOrDefault(name => !Computer.IsLocal(name)) is { } other) Check(command, other);
    }

    /// <summary>Checks a cmdlet that contacts one node, and whose reference page demands CredSSP even for the local node.</summary>
    internal static void CheckNode(string command, string node)
    {
        CheckComputers(command, [node]);
        AdviseOfNote(command);
    }

    /// <summary>
    /// Records an advisory in a remote session without delegated credentials. Use it where no source shows whether Windows refuses.
    /// </summary>
    internal static void Advise(string command, string reason)
    {
        if (IsBlocked) Advisories.Record(command, $"{reason} This remote session has no credentials for a second hop.", Remedy);
    }

    /// <summary>Advises of a cmdlet that contacts no other computer here, although its reference page demands CredSSP.</summary>
    internal static void AdviseOfNote(string command) => Advise(command, "Its reference page asks for CredSSP.");
}
