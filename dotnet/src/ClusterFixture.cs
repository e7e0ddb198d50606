namespace Clusapi.Testing;

/// <summary>
/// A <see cref="TestCluster"/> for xUnit's IClassFixture and ICollectionFixture, which allow only one public constructor.
/// </summary>
public class ClusterFixture : TestCluster
{
    /// <summary>Creates the cluster C1 with the nodes N1, N2 and N3.</summary>
    public ClusterFixture()
    {
    }

    /// <summary>Creates a cluster with the options that a derived fixture supplies.</summary>
    protected ClusterFixture(TestClusterOptions options)
        : base(options)
    {
    }
}
