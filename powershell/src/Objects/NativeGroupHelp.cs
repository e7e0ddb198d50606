namespace Microsoft.FailoverClusters.NativeHelp;

/// <summary>
/// Contains the enumeration for -MigrationType, because Microsoft's module nests it in this class, and scripts use the full type name.
/// </summary>
public static class NativeGroupHelp
{
    public enum VmMigrationType { Default = -1, TurnOff = 0, Quick = 1, Shutdown = 2, ShutdownForce = 3, Live = 4 }
}
