using System.Collections;
using System.Linq;
using System.Management.Automation;
using System.Threading;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>The computer to which CIM requests are sent. The Source of a returned instance also remembers which cluster answered.</summary>
internal sealed class Source(string? computerName, string? cluster = null)
{
    /// <summary>The computer name as the script gave it, or null for the local computer.</summary>
    internal string? ComputerName => computerName;

    internal bool IsLocal => Computer.IsMeantBy(ComputerName) || Schema.Same(ComputerName!.Split('.')[0], Computer.Name);

    internal bool HasCluster => Ask("probe", []).IsYes;

    internal Reply Ask(string operation, (string, object?)[] arguments, CancellationToken stop = default)
    {
        try
        {
            return TestInterface.AsThisComputer(Request);
        }
        catch (Win32Failure failure)
        {
            throw CimException.Of(failure);
        }

        Reply Request() => Engine.Request(operation, this, [("host", TestInterface.Resolve(ComputerName)), ("cluster", cluster), .. arguments], stop);
    }

    /// <summary>Calls a method of a CIM instance or class, and returns the output parameters.</summary>
    internal PSObject Invoke(string path, string method, IDictionary? arguments, bool asWmi, CancellationToken stop)
    {
        var output = (EmbeddedValues)Ask("invoke", CallOf(path, method, arguments), stop).Whole().Single();
        return output.ShowAsResult(asWmi);
    }

    /// <summary>Validates the name and arguments of a CIM method without calling it. Throws if they are invalid.</summary>
    internal void Check(string path, string method, IDictionary? arguments) => Engine.Request("check", this, CallOf(path, method, arguments)).Whole();

    private static (string, object?)[] CallOf(string path, string method, IDictionary? arguments) =>
        [("path", path), ("method", method), ("values", Engine.Pairs(arguments))];
}
