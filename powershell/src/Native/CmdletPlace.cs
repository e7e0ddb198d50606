using System;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using Clusapi.Testing;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>While it lives, clusctl explore attributes the calls of this thread to a cmdlet and its line.</summary>
internal sealed class CmdletPlace : IDisposable
{
    [ThreadStatic]
    private static CmdletPlace? current;

    private readonly CmdletPlace? outer = current; // It has written an object to the pipeline.
    private readonly InvocationInfo invocation;

    private CmdletPlace(InvocationInfo invocation) => this.invocation = invocation;

    public void Dispose()
    {
        current = outer;
        if (outer is null) Report("a property after ");
        else outer.Report("");
    }

    /// <summary>Returns null outside an exploration.</summary>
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

    // Some of our commands are functions that call cmdlets.
    private static InvocationInfo? CommandOfUser() => Runspace.DefaultRunspace?.Debugger?.GetCallStack()
        .Select(frame => frame.InvocationInfo).FirstOrDefault(each => each?.MyCommand is FunctionInfo && !IsInOurModule(each));

    private void Report(string prefix) =>
        CallPlaces.Report(prefix + invocation.MyCommand.Name, invocation.ScriptName, invocation.ScriptLineNumber, isCmdlet: true);
}
