using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>An instance in root\cimv2 of a simulated computer. The engine has its members and performs its methods.</summary>
public sealed class ComputerInstance
{
    private static readonly (string, object?) Namespace = ("namespace", "root/cimv2");

    private readonly EmbeddedValues values;

    private ComputerInstance(object values, string? computerName) => (this.values, PSComputerName) = ((EmbeddedValues)values, computerName);

    public string? PSComputerName { get; }

    internal string ClassName => values.Name;

    internal string Server => values.Server;

    public PSObject StartService() => Call(nameof(StartService));

    public PSObject StopService() => Call(nameof(StopService));

    public PSObject Reboot() => Call(nameof(Reboot));

    public PSObject Shutdown() => Call(nameof(Shutdown));

    public PSObject Win32Shutdown(int flags, int reserved = 0) => Call(nameof(Win32Shutdown), new Hashtable { ["Flags"] = flags, ["Reserved"] = reserved });

    public override string ToString() => values.Path;

    internal static bool HasClass(string name) => Engine.Request("isOfComputer", new Source(null), [("class", name)]).IsYes;

    /// <summary><paramref name="named"/> is the name that the script has given, or null.</summary>
    internal static List<ComputerInstance> Query(string computer, string? named, string className, string? condition) =>
        new Source(computer).Ask("query", [Namespace, ("class", className), ("filter", condition)]).Whole()
            .Select(each => new ComputerInstance(each, named)).ToList();

    internal ComputerInstance ReadAgain() => new(new Source(Server).Ask("get", [Namespace, ("path", values.Path)]).Whole().Single(), PSComputerName);

    internal PSObject Show(bool asWmi)
    {
        var shown = WithProperties(new PSObject(this), values, asWmi);
        if (asWmi) shown.Methods.Add(new PSCodeMethod(nameof(ConvertToDateTime), typeof(ComputerInstance).GetMethod(nameof(ConvertToDateTime))));
        return shown;
    }

    /// <summary>Windows PowerShell adds this method to every result of Get-WmiObject.</summary>
    public static System.DateTime ConvertToDateTime(PSObject instance, string time) => Values.ReadTime(time).ToLocalTime();

    internal PSObject Call(string method, IDictionary? arguments = null)
    {
        var reply = new Source(Server).Ask("invoke", [Namespace, ("path", values.Path), ("method", method), ("values", Engine.Pairs(arguments))]);
        return WithProperties(new PSObject(), (EmbeddedValues)reply.Whole().Single(), asWmi: false);
    }

    private static PSObject WithProperties(PSObject shown, EmbeddedValues values, bool asWmi)
    {
        foreach (var each in values.Properties(asWmi)) shown.Properties.Add(new PSNoteProperty(each.Name, each.Value));
        return shown;
    }
}
