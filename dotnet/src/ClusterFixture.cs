namespace Clusapi.Testing;

/// <summary>A <see cref="TestCluster"/> for IClassFixture and ICollectionFixture, which allow only one public constructor.</summary>
public class ClusterFixture : TestCluster
{
    /// <summary>Forms the cluster C1 of N1, N2 and N3.</summary>
    public ClusterFixture()
    {
    }

    /// <summary>Forms the cluster that a derived fixture describes.</summary>
    protected ClusterFixture(TestClusterOptions options)
        : base(options)
    {
    }
}
