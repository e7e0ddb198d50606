using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Net;
using System.Runtime.InteropServices;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet(VerbsCommon.New, "Cluster")]
[OutputType(typeof(Cluster))]
public sealed class NewClusterCommand : ClusterCommand
{
    [Parameter(Position = 0, Mandatory = true)]
    public string? Name { get; set; }

    [Parameter]
    public StringCollection? Node { get; set; }

    /// <summary>
    /// The cluster's IP addresses, optionally with a prefix length (10.0.0.50/16). The default length is 24, or 64 for IPv6.
    /// </summary>
    [Parameter]
    public StringCollection? StaticAddress { get; set; }

    [Parameter]
    public StringCollection? IgnoreNetwork { get; set; }

    [Parameter]
    public SwitchParameter NoStorage { get; set; }

    [Parameter]
    [Alias("aap")]
    public AdminAccessPoint AdministrativeAccessPoint { get; set; } = AdminAccessPoint.ActiveDirectoryAndDns;

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    [Alias("apnt")]
    public AdminAccessPointResType ManagementPointNetworkType { get; set; }

    [Parameter]
    public SwitchParameter S2D { get; set; }

    [Parameter(ParameterSetName = "Credentials")]
    public PSCredential? Credentials { get; set; }

    [Parameter(ParameterSetName = "Credentials")]
    public string? Domain { get; set; }

    private protected override void Process()
    {
        Library.Prepare();
        SecondHop.CheckComputers(CommandName, Node?.Cast<string>() ?? []);
        if (AdministrativeAccessPoint is not (AdminAccessPoint.None or AdminAccessPoint.Dns) && !SecondHop.IsCredential(Credentials)) SecondHop.CheckDirectory(CommandName);
        SecondHop.AdviseOfNote(CommandName);
        // Windows asks for confirmation before it creates a cluster without an access point.
        // Source: github.com/git-cgallagher/ansible-collection-windows, lab notes on Windows Server 2022.
        var asks = AdministrativeAccessPoint == AdminAccessPoint.None && !Force;
        if (asks && !Accepts($"The cluster {Name} will have no administrative access point.")) return;
        WarnOfNoEffect("the account is created in the domain of the nodes, without a logon", nameof(Credentials), nameof(Domain));
        using var bar = new SetupBar(this, $"Creating the cluster {Name}");
        try
        {
            var created = TestInterface.Directly(() => new ClusterTask(null, this, bar).Run(
                "cluster create", ("name", Name), ("nodes", Node ?? [Computer.Node]), ("addresses", StaticAddress), ("ignored", IgnoreNetwork),
                ("accessPoint", (int)AdministrativeAccessPoint), ("nameType", (int)ManagementPointNetworkType), ("disks", !NoStorage), ("storageSpaces", S2D.IsPresent)));
            var issues = created.Element("problems").Elements()
                .Select(each => new[] { $"{(SetupPhase)(int)each.Element("phase")}", each.Member("object")!, Win32.Describe((uint)each.Element("status")) })
                .Concat(ClusterTask.Texts(created.Element("quorum")).Select(text => new[] { "Quorum", bar.Subject ?? Name!, text })).ToList();
            if (issues.Count > 0)
            {
                WriteWarning(
                    "There were issues while creating the clustered role that may prevent it from starting. " +
                    "For more information view the report file below.");
                WriteReport(bar.Subject ?? Name!, issues);
            }

            bar.Advice.ForEach(WriteWarning);
            WriteObject(new Cluster(created.Member("name")!));
        }
        catch (Win32Failure failure)
        {
            var error = Explain(failure);
            var cluster = bar.Subject ?? Name!;
            if (error.Step != null) WriteReport(cluster, [["Create", cluster, $"{Win32.Describe(failure.Code)} {failure.Explanation}"]]);
            Fail(error);
        }
    }

    private void WriteReport(string cluster, List<string[]> issues)
    {
        var time = DateTime.Now;
        // Make the cluster name safe for a file name, because the user may have given an invalid name.
        var name = string.Concat(cluster.Take(63).Select(each => char.IsLetterOrDigit(each) || each is '-' or '.' ? each : '_'));
        var file = Path.Combine(DefaultFolders.Reports, $"Create Cluster Wizard {name} on {time:yyyy.MM.dd} At {time:HH.mm.ss}.htm");
        new Report($"Create Cluster {Name}")
            .Table(new[] { "Step", "Object", "Result" }, issues)
            .Save(file);
        WriteWarning($"Report file location: {file}");
    }

    private ClusterCmdletException Explain(Win32Failure failure)
    {
        if (failure.Kind == TaskError.RejectedNode)
        {
            var isOff = failure.Code == Win32.BadNetworkPath && Computer.IsOff(failure.Subject);
            return Errors.NodeNotAdded(failure.Subject, isOff ? Win32.ServerUnavailable : failure.Code, failure.Explanation);
        }

        var message = failure.Code is Win32.InvalidNetwork or Win32.NoNetworkForAddress
            ? "Static address was given for the Cluster Name but no appropriate ClusterAndClient network was found to host it."
            : Errors.OperationFailed;
        if (failure.Kind == TaskError.AddressOnNoNetwork) message = $"Static address '{failure.Subject}' was not found on any cluster network.";
        var error = failure.Code == Win32.InvalidHandle
            ? new ClusterCmdletException("InvalidHandle", ErrorCategory.InvalidArgument, Errors.OperationFailed, failure.Code, failure.Explanation)
            : new ClusterCmdletException(null, ErrorCategory.NotSpecified, message, failure.Code, failure.Explanation);
        if (message == Errors.OperationFailed) error.Step = $"An error occurred while creating the cluster '{Name}'.";
        return error;
    }
}

/// <summary>Allocates unmanaged strings and arrays for API calls. Dispose frees them all at once.</summary>
internal sealed class NativeMemory : IDisposable
{
    private readonly List<IntPtr> blocks = new List<IntPtr>();

    public void Dispose() => blocks.ForEach(Marshal.FreeHGlobal);

    internal IntPtr Text(string text) => Keep(Marshal.StringToHGlobalUni(text));

    internal IntPtr Array<T>(T[] items) where T : struct
    {
        var size = Marshal.SizeOf<T>();
        var array = Keep(Marshal.AllocHGlobal(Math.Max(1, size * items.Length)));
        for (var index = 0; index < items.Length; ++index) Marshal.StructureToPtr(items[index], array + (index * size), fDeleteOld: false);
        return array;
    }

    private IntPtr Keep(IntPtr block)
    {
        blocks.Add(block);
        return block;
    }
}
