using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Creates the cmdlets' common errors, with the error ID, category and message that scripts see.</summary>
internal static class Errors
{
    internal const string NotRunning =
        "The cluster service is not running.  Make sure that the service is running on all nodes in the cluster.";

    internal const string OperationFailed = "An error occurred while performing the operation.";

    internal const string NoPrivileges =
        "You do not have administrative privileges on the cluster. Contact your network administrator to request access.";

    internal const string NoConnection =
        "Check the spelling of the cluster name. Otherwise, there might be a problem with your network. " +
        "Make sure the cluster nodes are turned on and connected to the network or contact your network administrator.";

    /// <summary>
    /// Creates the cmdlet error for a Win32 code. <paramref name="activity"/> completes the message "An error occurred while ...".
    /// </summary>
    internal static ClusterCmdletException Of(uint code, string activity, string? explanation = null)
    {
        switch (code)
        {
            case Win32.EndpointNotRegistered:
                return new ClusterCmdletException("ClusterEndpointNotRegistered", ErrorCategory.ConnectionError, NotRunning, code, explanation);
            case Win32.ServerUnavailable:
                return new ClusterCmdletException("ClusterRpcConnection", ErrorCategory.ConnectionError, NoConnection, code, explanation);
            default:
                var id = Win32.IsNotFound(code) ? "ClusterObjectNotFound" : null;
                var category = id is null ? ErrorCategory.NotSpecified : ErrorCategory.ObjectNotFound;
                return new ClusterCmdletException(id, category, $"An error occurred while {activity}.", code, explanation);
        }
    }

    internal static ClusterCmdletException Of(Win32Failure failure, string activity) => failure.IsOfConnection
        ? new ClusterCmdletException(null, ErrorCategory.NotSpecified, NoPrivileges, failure.Code, failure.Explanation)
        : Of(failure.Code, activity, failure.Explanation);

    internal static ClusterCmdletException Refused(string message, uint code = 0) => new ClusterCmdletException(null, ErrorCategory.InvalidOperation, message, code);

    /// <summary>Creates the error with which a system cmdlet of Windows rejects a combination of parameters.</summary>
    internal static ClusterCmdletException Usage(string id, string message) => new ClusterCmdletException(id, ErrorCategory.InvalidOperation, message);

    internal static ClusterCmdletException NotFound(string noun, string name, string cluster, uint code = 0) => new ClusterCmdletException(
        "ClusterObjectNotFound", ErrorCategory.ObjectNotFound, $"The {noun} '{name}' was not found in the cluster '{cluster}'.", code);

    internal static ClusterCmdletException Argument(string message) =>
        new ClusterCmdletException("PSArgument", ErrorCategory.InvalidArgument, message);

    internal static ClusterCmdletException NetworkNotConfigured(string subnet) => new ClusterCmdletException(
        "InvalidOperation", ErrorCategory.InvalidOperation, $"Static network {subnet} was not configured. Please use -StaticAddress to use this network or use -IgnoreNetwork to ignore it.");

    internal static ClusterCmdletException NoObject() => Argument("No cluster object was specified.");

    /// <summary>
    /// Creates the error for a node that cannot be added to a cluster. An unreachable node gets the error ID ClusterNodeNotReachable.
    /// </summary>
    internal static ClusterCmdletException NodeNotAdded(string node, uint code, string? explanation)
    {
        var message = code == Win32.BadNetworkPath
            ? $"Failed to access remote registry on '{node}'.  Ensure that the remote registry service is running, and have remote administration enabled."
            : $"There was an error adding node '{node}' to the cluster";
        if (code == Win32.AccessDenied) explanation = $"You do not have administrative privileges on the server '{node}'. {explanation}".TrimEnd();
        return code is Win32.NodeUnreachable or Win32.ServerUnavailable
            ? new ClusterCmdletException("ClusterNodeNotReachable", ErrorCategory.ConnectionError, message, code, explanation)
            : new ClusterCmdletException(null, ErrorCategory.NotSpecified, message, code, explanation);
    }

    internal static ClusterCmdletException NotSupported(string cmdlet)
    {
        Gaps.NoteMissing(cmdlet);
        return new ClusterCmdletException("NotSupported", ErrorCategory.NotImplemented, $"{cmdlet} is not supported for virtual clusters.");
    }

    /// <summary>Wraps an exception in an ErrorRecord. <paramref name="cmdlet"/> is the error ID if the exception has none.</summary>
    internal static ErrorRecord Record(ClusterCmdletException error, string cmdlet)
    {
        var record = new ErrorRecord(error, error.Id ?? cmdlet, error.Category, null);
        var explanation = error.Explanation is null ? "" : $"\n    {error.Explanation}";
        var step = error.Step is null ? "" : $"\n    {error.Step}";
        if (error.Cause != null) record.ErrorDetails = new ErrorDetails($"{error.Message}{step}\n    {error.Cause}{explanation}");
        return record;
    }
}
