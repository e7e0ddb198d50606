using System.Runtime.InteropServices;
using Xunit;

// A test that knows nothing of this project: it only imports the library by its Windows name.
public class PlainTests
{
    [DllImport("ClusApi.dll", CharSet = CharSet.Unicode)]
    static extern nint OpenCluster(string name);

    [Fact]
    public void TheLocalClusterOpens() => Assert.NotEqual(0, OpenCluster(null));
}
