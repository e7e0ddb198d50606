// Tests a nightly failback and a retry, without sleeping.
// Run: dotnet restore && dotnet add package clusapi --source <the folder that has the .nupkg> && dotnet test
using System;
using System.Linq;
using System.Runtime.InteropServices;
using Clusapi.Testing;
using Xunit;

public sealed class WebTests(ITestOutputHelper output) : IDisposable
{
    const int InvalidState = 5023, Pending = 997;

    readonly TestCluster cluster = new(new TestClusterOptions
    {
        File = "web.json", Instant = true, FailOnWarnings = true, Output = output.WriteLine,
    });

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void FailsBackOnlyAtNight()
    {
        cluster.AdvanceUntil("12:00");
        cluster.NodeDown("N1");
        cluster.NodeUp("N1");
        cluster.Advance(TimeSpan.FromHours(13));
        Assert.Equal("N2", cluster.Owner("Web"));
        cluster.AdvanceUntil("02:01");
        Assert.Equal("N1", cluster.Owner("Web"));
    }

    [Fact]
    public void RetriesExactlyTwice()
    {
        using var fault = cluster.AddFault(new() { Function = "MoveClusterGroup", Error = InvalidState, Times = 2 });
        Assert.True(MoveWeb(cluster.Handle));
        Assert.Equal(2, fault.Hits);
        Assert.Equal([InvalidState, InvalidState, 0], cluster.Calls("MoveClusterGroup").Select(call => call.Error));
    }

    static bool MoveWeb(nint cluster) // the code under test
    {
        var group = OpenClusterGroup(cluster, "Web");
        if (group == 0) return false;
        var moved = Enumerable.Range(0, 5).Any(_ => MoveClusterGroup(group, 0) is 0 or Pending);
        CloseClusterGroup(group);
        return moved;
    }

    [DllImport("clusapi.dll", CharSet = CharSet.Unicode)] static extern nint OpenClusterGroup(nint cluster, string name);
    [DllImport("clusapi.dll")] static extern int MoveClusterGroup(nint group, nint node);
    [DllImport("clusapi.dll")] static extern bool CloseClusterGroup(nint group);
}
