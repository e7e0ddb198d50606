namespace Microsoft.FailoverClusters.PowerShell;

public sealed class ClusterQuorumSettings
{
    private const uint DiskOnly = 0x00400000;

    internal ClusterQuorumSettings(Connection connection)
    {
        Cluster = connection.Cluster;
        var name = Read(connection, out var kind);
        QuorumType = kind == DiskOnly ? ClusterQuorumType.DiskOnly : ClusterQuorumType.Majority;
        if (name.Length == 0) return;
        using var resource = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, name));
        QuorumResource = new ClusterResource(connection, resource);
    }

    public Cluster Cluster { get; }

    public ClusterResource? QuorumResource { get; }

    public ClusterQuorumType QuorumType { get; }

    /// <summary>
    /// Returns the name of the quorum resource, or an empty string if there is none. <paramref name="kind"/> receives the quorum type.
    /// </summary>
    internal static string Read(Connection connection, out uint kind)
    {
        uint read = 0;
        var name = Items.Text((char[] text, ref uint length) =>
        {
            var path = new char[text.Length];
            var pathLength = (uint)path.Length;
            var status = ClusApi.GetClusterQuorumResource(connection.Handle, text, ref length, path, ref pathLength, out read);
            if (status == Win32.MoreData && pathLength > length) length = pathLength;
            return status;
        });
        kind = read;
        return name;
    }
}
