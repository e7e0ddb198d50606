using System;

namespace Microsoft.FailoverClusters.PowerShell;

internal sealed class RegistryKey : IDisposable
{
    private const uint Read = 0x20019; // the registry access mask KEY_READ

    private RegistryKey(IntPtr key) => Handle = key;

    internal IntPtr Handle { get; }

    public void Dispose() => _ = ClusApi.ClusterRegCloseKey(Handle);

    internal static RegistryKey Root(ClusterHandle cluster) =>
        new RegistryKey(Win32.Check(ClusApi.GetClusterKey(cluster, Read)));

    /// <summary>Returns a string value of the key, or an empty string if the value does not exist.</summary>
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
