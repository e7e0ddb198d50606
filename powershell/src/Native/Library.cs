using System;
using System.IO;
using System.Runtime.InteropServices;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Loads the native clusapi library from the module's folder, keeps its environment variables current, and reads its last error.
/// </summary>
internal static class Library
{
    internal const string Name = "clusapi";

    internal static readonly bool OnWindows = RuntimeInformation.IsOSPlatform(OSPlatform.Windows);

    internal static readonly string Folder = Path.GetDirectoryName(typeof(Library).Assembly.Location) ?? ".";

    private static readonly object Loading = new object();
    private static bool loaded;

    /// <summary>
    /// Prepares for API calls: loads the native library if necessary, and copies changes of $env: to the native environment. Call this
    /// before using the library.
    /// </summary>
    internal static void Prepare()
    {
        StoreRevision.EndBurst();
        lock (Loading)
        {
            if (!loaded) Load();
            loaded = true;
            NativeEnvironment.Update();
        }
    }

    /// <summary>
    /// Returns the Win32 error of the last API call that returned a handle or a state. Call it immediately, on the same thread.
    /// </summary>
    internal static uint LastError() => OnWindows ? unchecked((uint)Marshal.GetLastWin32Error()) : GetLastError();

    // Throws if the module's own native library is missing, and on Windows loads it by its full path. Otherwise P/Invoke could fall back to
    // the system's clusapi.dll, which manages real clusters.
    private static void Load()
    {
        var path = Path.Combine(Folder, OnWindows ? "clusapi.dll" : "libclusapi.so");
        if (!File.Exists(path)) throw new DllNotFoundException($"The module's native library is missing: {path}");
        if (OnWindows && LoadLibraryEx(path, IntPtr.Zero, SearchItsOwnFolder) == IntPtr.Zero)
        {
            throw new DllNotFoundException(
                $"Windows cannot load {path} (error {Marshal.GetLastWin32Error()}). It needs a 64-bit PowerShell.");
        }
    }

    internal static byte[] Utf8(string text) => NativeEnvironment.Utf8(text);

    private const uint SearchItsOwnFolder = 8;

    [DllImport("kernel32", CharSet = CharSet.Unicode, SetLastError = true)]
    private static extern IntPtr LoadLibraryEx(string path, IntPtr reserved, uint flags);

    [DllImport(Name)]
    private static extern uint GetLastError();
}
