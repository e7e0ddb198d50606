using System;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>An open key of the cluster registry.</summary>
internal sealed class RegistryKey : IDisposable
{
    private const uint Read = 0x20019; // KEY_READ

    private RegistryKey(IntPtr key) => Handle = key;

    internal IntPtr Handle { get; }

    public void Dispose() => _ = ClusApi.ClusterRegCloseKey(Handle);

    internal static RegistryKey Root(ClusterHandle cluster) =>
        new RegistryKey(Win32.Check(ClusApi.GetClusterKey(cluster, Read)));

    /// <summary>Empty if there is no such value.</summary>
    internal string Text(string name) => Control.Text(Value(name));

    private byte[] Value(string name)
    {
        for (var size = 256u; ;)
        {
            var data = new byte[size];
            var status = (uint)ClusApi.ClusterRegQueryValue(Handle, name, out _, data, ref size);
            if (status == Win32.MoreData) continue;
            if (status == Win32.FileNotFound) return Array.Empty<byte>();
            Win32.Check(status);
            Array.Resize(ref data, (int)size);
            return data;
        }
    }
}
