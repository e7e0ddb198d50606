using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Base class of the cmdlets that are not simulated. They accept Windows' parameters, and write a NotSupported error, so that a script that
/// ignores errors continues as if a feature were missing.
/// </summary>
public abstract class UnsupportedCommand : ClusterCommand
{
    private protected override void Process() => throw Errors.NotSupported(CommandName);
}

/// <summary>
/// Base class of the unsupported cmdlets that have WMI-style parameters, such as -CimSession. They write a NotSupported error.
/// </summary>
public abstract class UnsupportedCimCommand : CimClusterCommand
{
    private protected override void Process() => throw Errors.NotSupported(CommandName);

    private protected override void Process(Connection connection) => Process();
}
