namespace Microsoft.FailoverClusters.NativeHelp;

/// <summary>Scripts name the type of -MigrationType through this class, in which Microsoft's module nests it.</summary>
public static class NativeGroupHelp
{
    public enum VmMigrationType { Default = -1, TurnOff = 0, Quick = 1, Shutdown = 2, ShutdownForce = 3, Live = 4 }
}
