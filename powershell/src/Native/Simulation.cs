using System.Management.Automation;
using System.Management.Automation.Runspaces;
using Clusapi.Testing;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Exposes the simulation's internals to this module's script functions, such as the stand-ins for Get-VM and Get-Disk.</summary>
public static class Simulation
{
    /// <summary>
    /// The running pipeline rendered as PowerShell text, if it was built from commands instead of a script. Otherwise null.
    /// </summary>
    public static string? PlainPipeline => Startup.RunningScript.PlainPipeline;

    /// <summary>
    /// Sends a request to the library's test interface (clusapi/testing.h) on behalf of the local computer. Arguments and reply are JSON.
    /// </summary>
    public static string Request(string cluster, string operation, string arguments) => TestInterface.AsThisComputer(() =>
    {
        using var session = new TestSession();
        return session.Request(cluster, operation, arguments);
    });

    /// <summary>
    /// Records that the script used a feature that is not simulated. The test lists such features in a warning at its end.
    /// </summary>
    public static void NoteMissing(string name) => Gaps.NoteMissing(name);

    /// <summary>Records a warning for the test if this call has a null or empty -CimSession or -ComputerName.</summary>
    public static void NoteNullComputer(InvocationInfo call) => ArgumentChecks.NoteNullComputer(call.MyCommand.Name, call);

    /// <summary>
    /// Returns a property whose getter runs a script block with the given argument. The block runs outside the scope of its module.
    /// </summary>
    public static PSNoteProperty LiveProperty(string name, ScriptBlock read, object argument)
    {
        object? last = null;
        return new ComputedProperty(name, () => Runspace.DefaultRunspace is null ? last : last = ScriptBlock.Create($"{read}").Invoke(argument)[0].BaseObject);
    }
}
