using System;
using System.Management.Automation;
using Microsoft.FailoverClusters.NativeHelp;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Keeps the names that 0.3.0 gave to enumerations, as type accelerators. Windows does not have them.</summary>
/// <remarks>
/// The earlier name of a value is a second member of its enumeration. Its position decides which of the two .NET prints.
/// </remarks>
public sealed class EarlierNames : IModuleAssemblyInitializer
{
    public void OnImport()
    {
        // Asking the library creates the state folder, which a plain import must not do.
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
