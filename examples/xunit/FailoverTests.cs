// Run: dotnet restore && dotnet add package clusapi --source <the folder that has the .nupkg> && dotnet test
using System.Runtime.InteropServices;
using System.Text;
using Clusapi.Testing;
using Xunit;

public class FailoverTests(ITestOutputHelper output)
{
    [Fact]
    public void GroupLeavesANodeThatIsLost()
    {
        using var cluster = new TestCluster(new TestClusterOptions
        {
            Nodes = ["N1", "N2", "N3"], FailOnWarnings = true, Output = output.WriteLine,
        });
        cluster.AddGroup("Web", owner: "N1");

        cluster.NodeDown("N1");
        cluster.Settle();

        var (group, owner, length) = (OpenClusterGroup(cluster.Handle, "Web"), new StringBuilder(256), 256);
        var state = GetClusterGroupState(group, owner, ref length);
        CloseClusterGroup(group);
        Assert.Equal(0, state); // ClusterGroupOnline
        Assert.Matches("^N[23]$", owner.ToString());
    }

    [DllImport("clusapi.dll", CharSet = CharSet.Unicode)] static extern nint OpenClusterGroup(nint cluster, string name);
    [DllImport("clusapi.dll", CharSet = CharSet.Unicode)] static extern int GetClusterGroupState(nint group, StringBuilder node, ref int length);
    [DllImport("clusapi.dll")] static extern bool CloseClusterGroup(nint group);
}
