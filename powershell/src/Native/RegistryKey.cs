using System;
using System.Collections.Generic;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>An open key of the cluster registry.</summary>
internal sealed class RegistryKey : IDisposable
{
    private const uint Read = 0x20019; // KEY_READ
    private const uint All = 0xF003F;

    private RegistryKey(IntPtr key) => Handle = key;

    internal IntPtr Handle { get; }

    public void Dispose() => _ = ClusApi.ClusterRegCloseKey(Handle);

    internal static RegistryKey Root(ClusterHandle cluster, bool forWriting) =>
        new RegistryKey(Win32.Check(ClusApi.GetClusterKey(cluster, forWriting ? All : Read)));

    /// <summary>Opens a key below this one for reading; null if there is none.</summary>
    internal RegistryKey? Open(string path)
    {
        var status = (uint)ClusApi.ClusterRegOpenKey(Handle, path, Read, out var key);
        if (status == Win32.FileNotFound) return null;
        Win32.Check(status);
        return new RegistryKey(key);
    }

    internal List<string> Subkeys() => Items.Names((uint index, out uint type, char[] name, ref uint length) =>
    {
        type = 0;
        return (uint)ClusApi.ClusterRegEnumKey(Handle, index, name, ref length, IntPtr.Zero);
    });

    /// <summary>Empty if there is no such value.</summary>
    internal string Text(string name) => Control.Text(Value(name));

    /// <summary>Null if there is no such value.</summary>
    internal uint? Number(string name) => Value(name) is { Length: sizeof(uint) } data ? BitConverter.ToUInt32(data, 0) : null;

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
