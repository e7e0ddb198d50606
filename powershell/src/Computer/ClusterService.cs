using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;
using System.Threading;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// A stand-in for ServiceController, for ClusSvc or a role's service on a simulated computer. Its status is a snapshot that
/// <see cref="Refresh"/> updates.
/// </summary>
public sealed class ClusterService
{
    internal const string Key = "ClusSvc";

    private XElement facts;

    private ClusterService(SimulatedComputer computer, string? machineName, XElement facts) =>
        (Owner, MachineName, this.facts) = (computer, machineName ?? ".", facts);

    public string Name => Fact("name");

    public string ServiceName => Fact("name");

    public string MachineName { get; }

    public string DisplayName => Fact("displayName");

    public string Description => Fact("description");

    public string BinaryPathName => Fact("path");

    public string UserName => Fact("account");

    public object Status => Constant("ServiceControllerStatus", Fact("state"));

    public object StartType => Constant("ServiceStartMode", Fact("startType"));

    public object StartupType => StartType;

    public object ServiceType => Constant("ServiceType", "Win32OwnProcess");

    public bool CanStop => Fact("state") == "Running";

    public bool CanShutdown => Fact("state") == "Running";

    public bool CanPauseAndContinue => false;

    public object[] DependentServices => [];

    public object[] ServicesDependedOn => [];

    internal SimulatedComputer Owner { get; private set; }

    public void Refresh()
    {
        Owner = SimulatedComputer.Read(Owner.Name);
        facts = Array.Find(Owner.Facts("services"), each => each.Member("name") == Name) ?? throw new ClusterCmdletException(
            "NoServiceFoundForGivenName", ErrorCategory.ObjectNotFound, $"The service {Name} no longer exists on {Owner.Name}.");
    }

    public void Start() => Switch(runs: true);

    public void Stop() => Switch(runs: false);

    public void WaitForStatus(object desiredStatus) => WaitForStatus(desiredStatus, TimeSpan.MaxValue);

    public void WaitForStatus(object desiredStatus, TimeSpan timeout)
    {
        var waited = Stopwatch.StartNew();
        for (Refresh(); !LanguagePrimitives.Equals(Status, desiredStatus, ignoreCase: true, CultureInfo.InvariantCulture); Refresh())
        {
            if (waited.Elapsed >= timeout) throw new TimeoutException($"The service {Name} did not reach the status {desiredStatus} in time.");
            Thread.Sleep(50);
        }
    }

    /// <summary>Does nothing: the object holds no handle.</summary>
    public void Close()
    {
    }

    public void Dispose() => Close();

    public override string ToString() => Fact("name");

    /// <summary>
    /// Returns whether script text mentions one of these services by name or display name, or has a wildcard such as clus*.
    /// </summary>
    internal static bool IsNamedIn(string? text, IEnumerable<ClusterService> services) => services
        .SelectMany(each => new[] { each.Name, each.DisplayName }).Append(Key).Select(Regex.Escape).Append(@"clus\w*[*%]")
        .Any(name => Regex.IsMatch($"{text}", $@"(?<![\w$-]){name}(?!\w)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant));

    internal static ClusterService[] AllOf(SimulatedComputer computer, string? machineName) =>
        Array.ConvertAll(computer.Facts("services"), each => new ClusterService(computer, machineName, each));

    /// <summary>
    /// Wraps the service with the type name of ServiceController, so that PowerShell prints it in the same table as real services.
    /// </summary>
    internal PSObject Show()
    {
        var shown = new PSObject(this);
        shown.TypeNames.Insert(0, "System.ServiceProcess.ServiceController");
        return shown;
    }

    private string Fact(string name) => facts.Member(name)!;

    private void Switch(bool runs)
    {
        if (Name != Key)
        {
            Gaps.NoteMissing($"{(runs ? "Start" : "Stop")}-Service {Name}");
            throw new NotSupportedException($"The service {Name} follows the resource '{Fact("resource")}'. Start or stop that instead.");
        }

        Owner.SetService(runs);
    }

    // Returns a value of a System.ServiceProcess enumeration by name. .NET Standard lacks these types, so they are looked up at run time.
    private static object Constant(string type, string name) =>
        LanguagePrimitives.TryConvertTo($"System.ServiceProcess.{type}", out Type found) ? Enum.Parse(found, name) : name;
}
