using System;
using System.Collections.Generic;
using System.Linq;
using System.Runtime.InteropServices;
using System.Text;

namespace Clusapi.Testing;

/// <summary>The operations of the library's test interface that <see cref="TestCluster"/> needs.</summary>
internal static class TestInterface
{
    /// <summary>Runs an action whose calls trigger no fault of a function.</summary>
    internal static void BypassFaults(Action action)
    {
        _ = NativeMethods.ClusapiTestRequest(IntPtr.Zero, null, "fault bypass", "{\"calls\": \"all\"}", out _);
        try
        {
            action();
        }
        finally
        {
            _ = NativeMethods.ClusapiTestRequest(IntPtr.Zero, null, "fault bypass", "{\"calls\": \"none\"}", out _);
        }
    }

    /// <summary>Returns a warning for each name in the scenario that has matched nothing.</summary>
    internal static string[] UnmatchedNames()
    {
        if (NativeMethods.ClusapiTestOpen(1, IntPtr.Zero, IntPtr.Zero, out var session) != 0) return [];
        try
        {
            if (NativeMethods.ClusapiTestRequest(session, null, "scenario check", null, out var reply) != 0) return [];
            return Json.Read(TextAt(reply)).Elements().Select(each => each.Value).ToArray();
        }
        finally
        {
            _ = NativeMethods.ClusapiTestClose(session);
        }
    }

    private static string TextAt(IntPtr utf8)
    {
        var bytes = new List<byte>();
        while (Marshal.ReadByte(utf8, bytes.Count) is var next and not 0) bytes.Add(next);
        return Encoding.UTF8.GetString(bytes.ToArray());
    }
}
