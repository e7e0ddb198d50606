// Tests an installer that tries twice. Change Times to 2 to see the cause and the log of a failure.
// Run: dotnet restore && dotnet add package clusapi --source <the folder that has the .nupkg> && dotnet test
using System.Linq;
using System.Runtime.InteropServices;
using Clusapi.Testing;
using Xunit;

public class InstallerTests(ITestOutputHelper output)
{
    [Fact]
    public void RetriesAFailedCreation()
    {
        using var cluster = new TestCluster(new TestClusterOptions { Nodes = [], Strict = true, FailOnWarnings = true, Output = output.WriteLine });
        cluster.AddFault(new() { Call = "create", Phase = "FormingCluster", Times = 1 });

        Assert.True(Install(), cluster.Calls("CreateCluster").Last().Cause);

        Assert.Equal("Online", cluster.State("resource", "Cluster Name"));
    }

    static unsafe bool Install() // the code under test
    {
        fixed (char* name = "SHOP", first = "S1", second = "S2", address = "10.0.0.50")
        {
            var nodes = stackalloc[] { first, second };
            var entry = new IpEntry { Address = address, PrefixLength = 24 };
            var config = new Config { Version = 0x600, Name = name, NodeCount = 2, Nodes = nodes, EntryCount = 1, Entries = &entry, IsEmpty = 0 };
            for (var attempt = 0; attempt < 2; ++attempt)
                if (CreateCluster(config, 0, 0) is not 0 and var cluster) return CloseCluster(cluster);
            return false;
        }
    }

    unsafe struct IpEntry { public char* Address; public int PrefixLength; }

    unsafe struct Config
    {
        public int Version;
        public char* Name;
        public int NodeCount;
        public char** Nodes;
        public int EntryCount;
        public IpEntry* Entries;
        public byte IsEmpty;
    }

    [DllImport("clusapi.dll")] static extern nint CreateCluster(in Config config, nint progress, nint argument);
    [DllImport("clusapi.dll")] static extern bool CloseCluster(nint cluster);
}
