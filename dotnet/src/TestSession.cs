using System;
using System.ComponentModel;
using System.Runtime.InteropServices;
using System.Text;
using static Clusapi.Common.NativeEnvironment;

namespace Clusapi.Testing;

/// <summary>
/// Wraps a session of the library's native test interface (clusapi/testing.h). By default, a failed request throws a Win32Exception.
/// </summary>
internal sealed class TestSession : IDisposable
{
    private const uint Version = 3;

    private readonly object requesting = new();
    private readonly IntPtr handle;
    private readonly Action<uint> check;

    /// <summary>
    /// Opens a session. If given, <paramref name="check"/> receives each Win32 result, and throws in place of the default check.
    /// </summary>
    internal TestSession(Action<uint>? check = null)
    {
        this.check = check ?? Check;
        this.check(ClusapiTestOpen(Version, IntPtr.Zero, IntPtr.Zero, out handle));
    }

    public void Dispose() => _ = ClusapiTestClose(handle);

    internal static void RequestForProcess(string operation, params (string, object?)[] arguments) =>
        Check(ClusapiTestRequest(IntPtr.Zero, Utf8(""), Utf8(operation), Utf8(Json.WriteObject(arguments)), out _));

    internal string Request(string cluster, string operation, string arguments)
    {
        lock (requesting)
        {
            check(ClusapiTestRequest(handle, Utf8(cluster), Utf8(operation), Utf8(arguments), out var reply));
            var length = 0;
            while (Marshal.ReadByte(reply, length) != 0) length++;
            var bytes = new byte[length];
            Marshal.Copy(reply, bytes, 0, length);
            return Encoding.UTF8.GetString(bytes);
        }
    }

    private static void Check(uint code)
    {
        if (code == 0) return;
        var cause = new char[1001];
        var length = cause.Length;
        var isKnown = ClusapiGetErrorCause(cause, ref length) == 0 && length > 0;
        throw new Win32Exception((int)code, isKnown ? new string(cause, 0, length) : $"The request failed with the Win32 error {code}.");
    }

    [DllImport("clusapi")]
    private static extern uint ClusapiTestOpen(uint version, IntPtr notice, IntPtr context, out IntPtr session);

    [DllImport("clusapi")]
    private static extern uint ClusapiTestRequest(IntPtr session, byte[] cluster, byte[] operation, byte[] arguments, out IntPtr reply);

    [DllImport("clusapi")]
    private static extern int ClusapiTestClose(IntPtr session);

    [DllImport("clusapi", CharSet = CharSet.Unicode)]
    private static extern int ClusapiGetErrorCause([Out] char[] cause, ref int length);
}
