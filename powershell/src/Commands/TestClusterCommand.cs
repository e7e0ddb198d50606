using System;
using System.Collections.Specialized;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Describes one validation test, as Test-Cluster -List returns it.</summary>
public sealed class ClusterTestInfo
{
    internal ClusterTestInfo(XElement test) => (Category, DisplayName, Description) = (test.Member("category")!, test.Member("name")!, test.Member("description")!);

    public string Category { get; }

    public string DisplayName { get; }

    public string Description { get; }

    public override string ToString() => DisplayName;
}

[Cmdlet(VerbsDiagnostic.Test, "Cluster", SupportsShouldProcess = true)]
[OutputType(typeof(FileInfo), typeof(ClusterTestInfo))]
public sealed class TestClusterCommand : ClusterCommand
{
    [Parameter(Position = 0)]
    public StringCollection? Node { get; set; }

    [Parameter]
    public object[]? Disk { get; set; }

    [Parameter]
    public object[]? Pool { get; set; }

    [Parameter]
    public string? ReportName { get; set; }

    [Parameter]
    public SwitchParameter List { get; set; }

    [Parameter]
    public StringCollection? Include { get; set; }

    [Parameter]
    public StringCollection? Ignore { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public SwitchParameter KeepLocalStoragePoolsOnline { get; set; }

    [Parameter]
    public string? Cluster { get; set; }

    [Parameter(ValueFromPipeline = true)]
    public object? InputObject { get; set; }

    private protected override void Process()
    {
        (string, object?)[] request =
        [
            ("nodes", Node), ("included", Include), ("ignored", Ignore), ("list", List.IsPresent),
            ("disks", NamesOf(Disk)), ("pools", NamesOf(Pool)), ("force", Force.IsPresent),
        ];
        if (List)
        {
            foreach (var test in new ClusterTask(null).Run("validate", request).Element("tests").Elements()) WriteObject(new ClusterTestInfo(test));
            return;
        }

        var connection = Unwrap(InputObject) is ClusterObject given ? Reconnect(given.Home) : Node is null || Cluster != null ? Connect(Cluster) : null;
        var computers = (Node?.Cast<string>() ?? connection!.List(Listed.Nodes).Select(node => node.Name)).ToList();
        SecondHop.CheckComputers(CommandName, computers);
        if (!ShouldProcess(string.Join(", ", computers))) return;
        var done = TestInterface.AsThisComputer(() => new ClusterTask(connection, this).Run("validate", request));
        var file = Save(done);
        ClusterTask.Texts(done.Element("unexamined")).ForEach(WriteWarning);
        foreach (var test in done.Element("tests").Elements().Where(each => each.Member("result") is "Warning" or "Failure"))
        {
            WriteWarning($"{test.Member("category")} - {test.Member("name")}: The test reported {(test.Member("result") == "Failure" ? "failure" : "some warnings")}..");
        }

        WriteWarning(string.Join(Environment.NewLine, string.Empty, "Test Result:", done.Member("verdict"), done.Member("summary"), $"Test report file path: {file.FullName}"));
        WriteObject(file);
    }

    /// <summary>
    /// Converts the values of -Disk or -Pool to identifiers. Each value is a name, or an object from Get-Disk or Get-StoragePool.
    /// </summary>
    private static StringCollection NamesOf(object[]? storage)
    {
        string[] members = ["Guid", "Signature", "FriendlyName"];
        string NameOf(PSObject each) => members.Select(name => $"{each.Properties[name]?.Value}").FirstOrDefault(text => text.Length > 0) ?? $"{each}";
        return [.. (storage ?? []).Select(PSObject.AsPSObject).Select(NameOf)];
    }

    private FileInfo Save(XElement done)
    {
        var time = DateTime.Now;
        var path = ReportName is null
            ? Path.Combine(DefaultFolders.Validation, $"Validation Report {time:yyyy.MM.dd} At {time:HH.mm.ss}.htm")
            : GetUnresolvedProviderPathFromPSPath(ReportName) + ".htm";
        return new Report("Failover Cluster Validation Report")
            .Table(["Node"], ClusterTask.Texts(done.Element("nodes")).Select(name => new[] { name }))
            .Heading("Results")
            .Table(["Category", "Test", "Result", "Details"], done.Element("tests").Elements().Select(test => new[]
            {
                test.Member("category")!, test.Member("name")!, test.Member("result")!, string.Join(" ", ClusterTask.Texts(test.Element("details"))),
            }))
            .Save(path);
    }
}
