using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// An entry of a cluster's access control list. It is enforced only for programs that name their account in CLUSAPI_ACCOUNT.
/// </summary>
public sealed class ClusterAccessRule
{
    internal ClusterAccessRule(Cluster cluster, string account, ClusterAccessControlType type, ClusterRights rights)
    {
        Cluster = cluster;
        IdentityReference = new ClusterAccount(account);
        AccessControlType = (Enum)Enum.ToObject(LanguagePrimitives.ConvertTo<Type>("System.Security.AccessControl.AccessControlType"), (int)type);
        ClusterRights = rights;
    }

    public Cluster Cluster { get; }

    /// <summary>
    /// Allow or Deny. Typed as Enum, because .NET Standard lacks the AccessControlType enumeration that exists at run time.
    /// </summary>
    public Enum AccessControlType { get; }

    public ClusterRights ClusterRights { get; }

    public ClusterAccount IdentityReference { get; }

    public override string ToString() => IdentityReference.Value;
}

[Cmdlet(VerbsCommon.Get, "ClusterAccess")]
[OutputType(typeof(ClusterAccessRule))]
public sealed class GetClusterAccessCommand : ClusterObjectCommand
{
    private const string Descriptor = "Security Descriptor";
    private const uint Change = 2; // the access right CLUSAPI_CHANGE_ACCESS

    [Parameter(Position = 0)]
    public StringCollection? User { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var properties = new Dictionary<string, Property>(StringComparer.OrdinalIgnoreCase);
        PropertyList.Read(connection.Handle.Ask(Control.GetCommonProperties), isReadOnly: false, properties);
        if (!properties.TryGetValue(Descriptor, out var property) || property.Value is not byte[] { Length: > 0 } descriptor) return;
        var users = User?.Cast<string>().Select(name => new WildcardPattern(name, WildcardOptions.IgnoreCase)).ToList();
        var names = TestInterface.Request(connection.Cluster.Label, "access list").Elements()
            .ToLookup(entry => entry.Member("sid"), entry => entry.Member("account"));
        foreach (var (type, mask, sid) in AccessList.Read(descriptor))
        {
            var account = names[sid].FirstOrDefault() ?? sid;
            if (users?.Exists(user => user.IsMatch(account) || user.IsMatch(sid) || user.IsMatch(account.Split('\\').Last())) == false) continue;
            WriteObject(new ClusterAccessRule(connection.Cluster, account, type, (mask & Change) != 0 ? ClusterRights.Full : ClusterRights.Read));
        }
    }
}

[Cmdlet(VerbsSecurity.Grant, "ClusterAccess")]
public sealed class GrantClusterAccessCommand : ClusterObjectCommand
{
    internal const uint AllAccess = 3;
    private const uint ReadAccess = 1;
    private const uint Allowed = 0;

    [Parameter(Position = 0, Mandatory = true)]
    public StringCollection? User { get; set; }

    [Parameter]
    public SwitchParameter Full { get; set; }

    [Parameter]
    public SwitchParameter ReadOnly { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        if (Full == ReadOnly) throw Errors.Argument("Specify either -Full or -ReadOnly.");
        foreach (var user in User!.Cast<string>())
        {
            Attempt($"granting access to '{user}'", () => Win32.Check(
                ClusApi.ClusterSetAccountAccess(connection.Handle, user, Full ? AllAccess : ReadAccess, Allowed)));
        }
    }
}

[Cmdlet(VerbsSecurity.Block, "ClusterAccess", SupportsShouldProcess = true)]
public sealed class BlockClusterAccessCommand : ClusterObjectCommand
{
    private const uint Denied = 1;

    [Parameter(Position = 0, Mandatory = true)]
    public StringCollection? User { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        foreach (var user in User!.Cast<string>().Where(user => ShouldProcess(user)))
        {
            Attempt($"denying access to '{user}'", () => Win32.Check(
                ClusApi.ClusterSetAccountAccess(connection.Handle, user, GrantClusterAccessCommand.AllAccess, Denied)));
        }
    }
}

[Cmdlet(VerbsCommon.Remove, "ClusterAccess")]
public sealed class RemoveClusterAccessCommand : ClusterObjectCommand
{
    private const uint DeleteEntries = 2;

    [Parameter(Position = 0)]
    public StringCollection? User { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var users = Unwrap(InputObject) is ClusterAccessRule rule
            ? new[] { rule.IdentityReference.Value }
            : User?.Cast<string>() ?? throw Errors.Argument("Name the accounts: -User.");
        foreach (var user in users)
        {
            Attempt($"removing the access of '{user}'", () => Win32.Check(ClusApi.ClusterSetAccountAccess(connection.Handle, user, 0, DeleteEntries)));
        }
    }
}
