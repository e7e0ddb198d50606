using System;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using Clusapi.Testing;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// A scope that tells the fault exploration tool, "clusctl explore", which cmdlet and script line make this thread's API calls.
/// </summary>
internal sealed class CmdletPlace : IDisposable
{
    [ThreadStatic]
    private static CmdletPlace? current;

    // The enclosing scope, to restore in Dispose. Scopes nest when an upstream cmdlet writes to the pipeline.
    private readonly CmdletPlace? outer = current;
    private readonly InvocationInfo invocation;

    private CmdletPlace(InvocationInfo invocation) => this.invocation = invocation;

    public void Dispose()
    {
        current = outer;
        if (outer is null) Report("a property after ");
        else outer.Report("");
    }

    /// <summary>
    /// Begins to attribute this thread's API calls to a cmdlet invocation. Returns null unless the script runs under "clusctl explore".
    /// </summary>
    internal static CmdletPlace? Enter(InvocationInfo invocation)
    {
        if (!CallPlaces.IsExplored) return null;
        Library.Prepare();
        current = new CmdletPlace(IsInOurModule(invocation) ? CommandOfUser() ?? invocation : invocation);
        current.Report("");
        return current;
    }

    private static bool IsInOurModule(InvocationInfo invocation) =>
        invocation.ScriptName?.StartsWith(Library.Folder + Path.DirectorySeparatorChar, StringComparison.OrdinalIgnoreCase) == true;

    // Returns the innermost function call in the user's script. Used when a cmdlet was called by one of this module's own script functions.
    private static InvocationInfo? CommandOfUser() => Runspace.DefaultRunspace?.Debugger?.GetCallStack()
        .Select(frame => frame.InvocationInfo).FirstOrDefault(each => each?.MyCommand is FunctionInfo && !IsInOurModule(each));

    private void Report(string prefix) =>
        CallPlaces.Report(prefix + invocation.MyCommand.Name, invocation.ScriptName, invocation.ScriptLineNumber, isCmdlet: true);
}
