using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Cmdlets without a meaning for virtual clusters. They have their parameters and fail with a clear error, so that a script that
/// silences errors goes on as it does where a feature is missing.
/// </summary>
public abstract class UnsupportedCommand : ClusterCommand
{
    private protected override void Process() => throw Errors.NotSupported(CommandName);
}

/// <summary>The same for those that are made from WMI classes on a real cluster.</summary>
public abstract class UnsupportedCimCommand : CimClusterCommand
{
    private protected override void Process() => throw Errors.NotSupported(CommandName);

    private protected override void Process(Connection connection) => Process();
}
