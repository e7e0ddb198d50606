using System;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Provider;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// The PowerShell provider of a read-only HKLM: drive on Linux. Windows needs none, because `clusctl run --as` makes HKLM\Cluster visible
/// to the built-in provider.
/// </summary>
[CmdletProvider("ClusterRegistry", ProviderCapabilities.None)]
public sealed class ClusterRegistryProvider : NavigationCmdletProvider, IPropertyCmdletProvider
{
    private const string WindowsName = "Registry";

    public void GetProperty(string path, Collection<string>? providerSpecificPickList)
    {
        var values = Open(path).Values;
        var result = new PSObject();
        foreach (var name in providerSpecificPickList is { Count: > 0 } ? providerSpecificPickList : ["*"])
        {
            var pattern = new WildcardPattern(name, WildcardOptions.IgnoreCase);
            var found = Array.FindAll(values, each => pattern.IsMatch(each.Name));
            foreach (var each in found) result.Properties.Add(new PSNoteProperty(each.Name, AsProperty(each.Value)));
            if (found.Length > 0 || WildcardPattern.ContainsWildcardCharacters(name)) continue;
            var missing = new PSArgumentException($"Property {name} does not exist at path {path}.");
            WriteError(new ErrorRecord(missing, missing.GetType().FullName, ErrorCategory.InvalidArgument, name));
        }

        if (result.Properties.Any()) WritePropertyObject(result, path);
    }

    public void SetProperty(string path, PSObject propertyValue) => Refuse(path);

    public void ClearProperty(string path, Collection<string> propertyToClear) => Refuse(path);

    public object? GetPropertyDynamicParameters(string path, Collection<string>? providerSpecificPickList) => null;

    public object? SetPropertyDynamicParameters(string path, PSObject propertyValue) => null;

    public object? ClearPropertyDynamicParameters(string path, Collection<string> propertyToClear) => null;

    /// <summary>
    /// On Linux, also registers this provider as Microsoft.PowerShell.Core\Registry, for paths that begin with Registry::. Uses
    /// PowerShell's internals, because a second provider class would load on Windows too, and make that name ambiguous.
    /// </summary>
    internal static void AddUnderWindowsName(SessionState state)
    {
        if (Library.OnWindows || state.Provider.GetAll().Any(each => each.Name == WindowsName)) return;
        static void Call(object? owner, string method, object argument) =>
            owner?.GetType().GetMethod(method, SimulatedConnection.AnyMember, null, [argument.GetType()], null)?.Invoke(owner, [argument]);
        var entry = new System.Management.Automation.Runspaces.SessionStateProviderEntry(WindowsName, typeof(ClusterRegistryProvider), null);
        if (PSObject.AsPSObject(state.Provider.GetOne("FileSystem")).Properties["PSSnapIn"]?.Value is { } core) Call(entry, "SetPSSnapIn", core);
        Call(Startup.RunningScript.Member(Startup.RunningScript.Context, "TopLevelSessionState"), "AddSessionStateEntry", entry);
    }

    protected override Collection<PSDriveInfo> InitializeDefaultDrives() =>
        Library.OnWindows || ProviderInfo.Name == WindowsName ? [] : [new PSDriveInfo("HKLM", ProviderInfo, ClusterRegistryKey.Machine, "The cluster registry", null)];

    protected override bool IsValidPath(string path) => true;

    protected override bool ItemExists(string path) => path == ClusterRegistryKey.Machine || ClusterRegistryKey.Open(path) != null;

    protected override bool IsItemContainer(string path) => ItemExists(path);

    protected override bool HasChildItems(string path) => ClusterRegistryKey.Open(path)?.SubKeyCount > 0;

    protected override void GetItem(string path) => WriteItemObject(Open(path), path, isContainer: true);

    protected override void GetChildItems(string path, bool recurse, uint depth)
    {
        // Read all subkeys inside one ConnectAs call, so that the library opens the simulation's database only once.
        var found = TestInterface.ConnectAs(string.Empty, () => Subkeys(Open(path), path, recurse ? depth : 0).ToList());
        foreach (var each in found) WriteItemObject(each.Key, each.Path, isContainer: true);
    }

    protected override void GetChildNames(string path, ReturnContainers returnContainers)
    {
        foreach (var name in Open(path).GetSubKeyNames()) WriteItemObject(name, MakePath(path, name), isContainer: true);
    }

    protected override void NewItem(string path, string itemTypeName, object newItemValue) => Refuse(path);

    protected override void RemoveItem(string path, bool recurse) => Refuse(path);

    // Converts a negative DWORD or QWORD to an unsigned number, as PowerShell's own registry provider does.
    private static object AsProperty(object value) => value switch
    {
        int number when number < 0 => unchecked((uint)number),
        long number when number < 0 => unchecked((ulong)number),
        _ => value,
    };

    private static ClusterRegistryKey Open(string path) =>
        ClusterRegistryKey.Open(path) ?? throw new ItemNotFoundException($"Cannot find path '{path}' because it does not exist.");

    private IEnumerable<(ClusterRegistryKey Key, string Path)> Subkeys(ClusterRegistryKey key, string path, uint depth)
    {
        foreach (var name in key.GetSubKeyNames().TakeWhile(_ => !Stopping))
        {
            if (key.OpenSubKey(name) is not { } subkey) continue;
            yield return (subkey, MakePath(path, name));
            foreach (var below in depth > 0 ? Subkeys(subkey, MakePath(path, name), depth - 1) : []) yield return below;
        }
    }

    private void Refuse(string path)
    {
        var refusal = new UnauthorizedAccessException($"{path} is read-only. Change the cluster with its cmdlets.");
        WriteError(new ErrorRecord(refusal, refusal.GetType().FullName, ErrorCategory.PermissionDenied, path));
    }
}
