// nuget_test.py adds this class to the xUnit example. The two classes run in parallel.
using System;
using System.IO;
using System.Runtime.InteropServices;
using Clusapi.Testing;
using Xunit;

public class TestClusterTests
{
    [Fact]
    public void FailedCommandThrowsWithItsMessage()
    {
        using var cluster = new TestCluster();
        var error = Assert.Throws<ClusctlException>(() => cluster.Run("node", "down", "N9"));
        Assert.Equal(1, error.ExitCode);
        Assert.Contains("N9", error.Message);
    }

    [Fact]
    public void FailedCreationDoesNotBlockTheNextCluster()
    {
        Assert.Throws<ClusctlException>(() => TestCluster.FromFile("missing.json"));
        File.WriteAllText("sql.json", """{"name": "SQL", "nodes": {"A": {}}, "groups": {"Instance": {}}}""");
        using var cluster = TestCluster.FromFile("sql.json");
        Assert.True(CloseClusterGroup(OpenClusterGroup(cluster.Handle, "Instance")));
    }

    [Fact]
    public void FileWarnsAndItsFaultsAreLeftForTheTest()
    {
        File.WriteAllText("warns.json", """
            {"name": "C1", "nodes": {"A": {}}, "registry": {"K": {"Path": "C:\temp"}}, "faults": [{"function": "OpenCluster", "times": 1}]}
            """);
        using var cluster = TestCluster.FromFile("warns.json");
        Assert.Contains("backslash", Assert.Single(cluster.Warnings));
        Assert.Contains("OpenCluster", cluster.Run("fault", "list"));
    }

    [Fact]
    public void ArgumentsArriveUnchanged()
    {
        const string name = "Zoë \\\"a\" b\\";
        using var cluster = new TestCluster();
        cluster.Run("group", "create", name);
        Assert.True(CloseClusterGroup(OpenClusterGroup(cluster.Handle, name)));
    }

    [Fact]
    public void DisposeDeletesTheState()
    {
        var cluster = new TestCluster();
        using (cluster) Assert.True(Directory.Exists(cluster.Folder));
        Assert.False(Directory.Exists(cluster.Folder));
        Assert.Throws<ObjectDisposedException>(() => cluster.Run("show"));
    }

    [Fact]
    public void ResutilsAcceptsTheHandlesOfClusapi()
    {
        using var cluster = new TestCluster();
        var (one, other) = (OpenClusterGroup(cluster.Handle, "Cluster Group"), OpenClusterGroup(cluster.Handle, "Cluster Group"));
        Assert.Equal(0, ResUtilGroupsEqual(one, other, out var equal));
        Assert.True(equal & CloseClusterGroup(one) & CloseClusterGroup(other));
    }

    [Fact]
    public void AnySpellingLoadsAndSetsTheLastError()
    {
        using var cluster = new TestCluster();
        Assert.Equal((0, 5042), (OpenClusterNode(cluster.Handle, "N9"), Marshal.GetLastWin32Error()));
        Assert.Equal((true, 0), (CloseClusterNode(OpenClusterNode(cluster.Handle, "N1")), Marshal.GetLastWin32Error()));
        Assert.Equal((0, 6), (ResUtilGetResourceDependency(1, "IP Address"), Marshal.GetLastWin32Error()));
    }

    [DllImport("ClusApi.dll", CharSet = CharSet.Unicode, SetLastError = true)]
    static extern nint OpenClusterNode(nint cluster, string name);

    [DllImport("CLUSAPI.DLL", SetLastError = true), DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    static extern bool CloseClusterNode(nint node);

    [DllImport("ResUtils", CharSet = CharSet.Unicode, SetLastError = true)]
    static extern nint ResUtilGetResourceDependency(nint resource, string type);

    [DllImport("clusapi.dll", CharSet = CharSet.Unicode), DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    internal static extern nint OpenClusterGroup(nint cluster, string name);

    [DllImport("clusapi")]
    internal static extern bool CloseClusterGroup(nint group);

    [DllImport("resutils.dll")]
    static extern int ResUtilGroupsEqual(nint one, nint other, out bool equal);
}

[CollectionDefinition(nameof(LeakTests), DisableParallelization = true), Collection(nameof(LeakTests))]
public class LeakTests
{
    [Fact]
    public void HandleOfAnEarlierClusterIsReported()
    {
        nint leaked;
        using (var cluster = new TestCluster()) leaked = TestClusterTests.OpenClusterGroup(cluster.Handle, "Cluster Group");
        Assert.Throws<InvalidOperationException>(() => new TestCluster());
        TestClusterTests.CloseClusterGroup(leaked);
        new TestCluster().Dispose();
    }
}
