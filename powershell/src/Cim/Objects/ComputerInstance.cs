using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>
/// A root\cimv2 instance, such as a Win32_Service, of a simulated computer. The native CIM library supplies its properties and methods.
/// </summary>
public sealed class ComputerInstance : SimulatedObject
{
    private static readonly (string, object?) Namespace = ("namespace", "root/cimv2");

    private readonly EmbeddedValues values;

    private ComputerInstance(object values, string? computerName) : base(((EmbeddedValues)values).Name, ((EmbeddedValues)values).Path) =>
        (this.values, PSComputerName) = ((EmbeddedValues)values, computerName);

    public string? PSComputerName { get; }

    internal string ClassName => values.Name;

    internal string Server => values.Server;

    /// <summary>
    /// The names of the properties that are not simulated, and so are null. Workgroup is excluded, because it can be null on Windows too.
    /// </summary>
    internal IEnumerable<string> Unsimulated => values.Properties(asWmi: false).Where(each => each.Value is null && each.Name != "Workgroup").Select(each => each.Name);

    public PSObject StartService() => Call(nameof(StartService));

    public PSObject StopService() => Call(nameof(StopService));

    public PSObject Reboot() => Call(nameof(Reboot));

    public PSObject Shutdown() => Call(nameof(Shutdown));

    public PSObject Win32Shutdown(int flags, int reserved = 0) => Call(nameof(Win32Shutdown), new Hashtable { ["Flags"] = flags, ["Reserved"] = reserved });

    internal static bool HasClass(string name) => Engine.Request("isOfComputer", new Source(null), [("class", name)]).IsYes;

    /// <summary>
    /// Returns a simulated computer's instances of a root\cimv2 class that match a WQL condition. <paramref name="named"/> becomes their
    /// PSComputerName.
    /// </summary>
    internal static List<ComputerInstance> Query(string computer, string? named, string className, string? condition) =>
        new Source(computer).Ask("query", [Namespace, ("class", className), ("filter", condition)]).Whole()
            .Select(each => new ComputerInstance(each, named)).ToList();

    internal ComputerInstance ReadAgain() => new(new Source(Server).Ask("get", [Namespace, ("path", values.Path)]).Whole().Single(), PSComputerName);

    internal PSObject Show(bool asWmi)
    {
        var shown = new PSObject(this);
        foreach (var each in values.Properties(asWmi)) shown.Properties.Add(new PSNoteProperty(each.Name, each.Value));
        if (asWmi) shown.Methods.Add(new PSCodeMethod(nameof(ConvertToDateTime), typeof(ComputerInstance).GetMethod(nameof(ConvertToDateTime))));
        return shown;
    }

    /// <summary>
    /// Makes the instance record reads that may differ from Windows, for the test's final warning: reads of unsimulated properties, and of
    /// a LastBootUpTime that is ahead of the real clock.
    /// </summary>
    internal PSObject WithGaps(PSObject shown)
    {
        const string bootTime = "LastBootUpTime";
        var unknown = Unsimulated.Where(name => shown.Properties[name].Value is null).ToArray();
        UnsimulatedProperties.AddTo(shown, ClassName, unknown);
        if (!values.Properties(asWmi: false).Any(each => each.Name == bootTime && each.Value as System.DateTime? > System.DateTime.Now)) return shown;
        var time = shown.Properties[bootTime].Value;
        shown.Properties.Add(new ComputedProperty(bootTime, () =>
        {
            if (Startup.RunningScript.Mentions("Get-Date", "]::Now", "New-TimeSpan")) Gaps.NoteMissing("Get-Date after the clock was advanced");
            return time;
        }));
        return shown;
    }

    /// <summary>
    /// Converts a WMI datetime string to local time. Imitates the method that Windows PowerShell adds to every result of Get-WmiObject.
    /// </summary>
    public static System.DateTime ConvertToDateTime(PSObject instance, string time) => Values.ReadTime(time).ToLocalTime();

    internal PSObject Call(string method, IDictionary? arguments = null, bool asWmi = true)
    {
        var reply = new Source(Server).Ask("invoke", [Namespace, ("path", values.Path), ("method", method), ("values", Engine.Pairs(arguments))]);
        return ((EmbeddedValues)reply.Whole().Single()).ShowAsResult(asWmi);
    }
}
