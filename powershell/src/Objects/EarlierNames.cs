using System;
using System.Management.Automation;
using Microsoft.FailoverClusters.NativeHelp;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Registers the enumeration type names of version 0.3.0, which Windows does not have, as type accelerators for older scripts.
/// </summary>
/// <remarks>
/// The old name of a single value is kept as a duplicate member of its enumeration. The members' order decides which name .NET prints.
/// </remarks>
public sealed class EarlierNames : IModuleAssemblyInitializer
{
    public void OnImport()
    {
        // Skip the old type names in strict mode. Check the variable first, because querying the library would create the state folder on
        // every import.
        if (Environment.GetEnvironmentVariable("CLUSAPI_STRICT") != null && StrictMode.Selects("earlier-type-names")) return;
        Add("QuorumType", typeof(ClusterQuorumType));
        Add("VmMigrationType", typeof(NativeGroupHelp.VmMigrationType));
        Add("ClusterCharacteristics", typeof(ClusterResourceAndResourceTypeCharacteristics));
        Add("ClusterGroupStatusInformation", typeof(ClusterApplicationStatusInformation));
        Add("ClusterEnableSharedVolumes", typeof(ClusterSharedVolumesSetting));
        Add("ClusterCloudPlatform", typeof(ClusterCloudType));
        Add("ClusterAccessControlType", LanguagePrimitives.ConvertTo<Type>("System.Security.AccessControl.AccessControlType"));
    }

    private static void Add(string name, Type type) => typeof(PSObject).Assembly.GetType("System.Management.Automation.TypeAccelerators")
        ?.GetMethod("Add")?.Invoke(null, [$"{typeof(EarlierNames).Namespace}.{name}", type]);
}
