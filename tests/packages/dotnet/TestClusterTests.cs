// nuget_test.py adds this class to the xUnit example. The classes run in parallel.
using System;
using System.IO;
using System.Runtime.InteropServices;
using System.Threading.Tasks;
using Clusapi.Testing;
using Xunit;

// With so few threads, tests that wait for their turn can occupy all of them.
[assembly: CollectionBehavior(MaxParallelThreads = 2, ParallelAlgorithm = Xunit.Sdk.ParallelAlgorithm.Aggressive)]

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
    public void OptionsReachTheLibrary()
    {
        using var cluster = new TestCluster(new TestClusterOptions { ComputerName = "N2", Instant = true, Strict = true });
        Assert.Contains("\"strict\":true", cluster.Request("configuration show"));
        using var fault = cluster.AddFault(new() { Function = "OpenClusterNode", Nodes = ["N2"], Error = 5 });
        var mark = cluster.Mark();
        OpenClusterNode(cluster.Handle, "N3");
        var call = Assert.Single(cluster.Calls(since: mark));
        Assert.Equal(("C1", "N3", 5, 1), (call.Arguments["hCluster"], call.Arguments["lpszNodeName"], call.Error, fault.Hits));
    }

    [Fact]
    public void SecondClusterOfATestIsRefusedAtOnce()
    {
        using var cluster = new TestCluster(new TestClusterOptions { Nodes = [] });
        Assert.Equal(0, cluster.Handle);
        Assert.Contains(nameof(SecondClusterOfATestIsRefusedAtOnce), Assert.Throws<InvalidOperationException>(() => new TestCluster()).Message);
    }

    [Fact]
    public async Task SecondClusterIsRefusedAtOnceOnAnotherThread()
    {
        using var cluster = new TestCluster(new TestClusterOptions { Nodes = [] });
        await Assert.ThrowsAsync<InvalidOperationException>(() => Task.Factory.StartNew(() => new TestCluster(), TaskCreationOptions.LongRunning));
    }

    [Fact]
    public void WarningsDoNotHideTheExceptionOfTheTest()
    {
        var cluster = new TestCluster(new TestClusterOptions { FailOnWarnings = true, Output = _ => { } });
        cluster.AddFault(new() { Function = "MoveClusterGroup" });
        var error = Assert.Throws<ClusterWarningException>(new Action(() =>
        {
            using (cluster) throw new FormatException();
        }));
        Assert.IsType<FormatException>(error.InnerException);
        Directory.Delete(cluster.Folder, recursive: true);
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
        var cluster = new TestCluster();
        var leaked = TestClusterTests.OpenClusterGroup(cluster.Handle, "Cluster Group");
        cluster.Dispose();
        Assert.Contains("group \"Cluster Group\" from OpenClusterGroup", Assert.Single(cluster.Warnings));
        Assert.False(TestClusterTests.CloseClusterGroup(leaked));
        new TestCluster().Dispose();
    }

    // Like a class fixture, the cluster is created, used and disposed in three flows of execution.
    [Fact]
    public async Task AssertionInAnotherFlowKeepsTheFolder()
    {
        var cluster = await Task.Run(() => new TestCluster(new TestClusterOptions { Output = _ => { } }));
        await Record.ExceptionAsync(() => Task.Run(() => Assert.Fail("on purpose"), TestContext.Current.CancellationToken));
        cluster.Dispose();
        Directory.Delete(cluster.Folder, recursive: true);
    }

    [Fact]
    public async Task ForgottenClusterEndsTheWait()
    {
        using var forgotten = await Task.Run(() => new TestCluster());
        Assert.Throws<TimeoutException>(() => new TestCluster(new TestClusterOptions { IdleTimeout = TimeSpan.FromSeconds(1) }));
    }
}

public sealed class SharedCluster : IDisposable
{
    private readonly TestCluster cluster = new();

    public void Dispose() => cluster.Dispose();
}

public class ClassFixtureTests : IClassFixture<SharedCluster>
{
    [Fact]
    public void ClusterBesideTheFixtureIsRefusedAtOnce() =>
        Assert.Contains(nameof(SharedCluster), Assert.Throws<InvalidOperationException>(() => new TestCluster()).Message);
}

public class DefaultFixtureTests(ClusterFixture cluster) : IClassFixture<ClusterFixture>
{
    [Fact]
    public void HasItsClusterAndRefusesAnotherAtOnce()
    {
        Assert.Throws<InvalidOperationException>(() => new TestCluster());
        Assert.Equal("Up", cluster.NodeState("N3"));
    }
}

[Collection(nameof(LeakTests))] // With the aggressive algorithm, waiting tests could take the threads that this one needs to continue.
public sealed class AsyncSetUpTests : IAsyncLifetime
{
    private TestCluster cluster;

    public async ValueTask InitializeAsync()
    {
        await Task.Yield();
        cluster = new TestCluster();
    }

    public ValueTask DisposeAsync()
    {
        cluster.Dispose();
        return default;
    }

    [Fact]
    public void ClusterBesideThatOfTheSetUpIsRefusedAtOnce() => Assert.Throws<InvalidOperationException>(() => new TestCluster());
}

public sealed class Lab() : ClusterFixture(new() { Nodes = ["A"] });

public class DerivedFixtureTests(Lab cluster) : IClassFixture<Lab>
{
    [Fact]
    public void HasItsOptions() => Assert.Equal("Up", cluster.NodeState("A"));
}

public abstract class AwaitingTests
{
    [Fact]
    public async Task ContinuesWhileOthersWait()
    {
        using var cluster = new TestCluster();
        await Task.Delay(300, TestContext.Current.CancellationToken);
        Assert.Equal("Up", cluster.NodeState("N1"));
    }
}

public class FirstAwaitingTests : AwaitingTests;

public class SecondAwaitingTests : AwaitingTests;

public class ThirdAwaitingTests : AwaitingTests;
