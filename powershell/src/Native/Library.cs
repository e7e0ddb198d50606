using System;
using System.IO;
using System.Runtime.InteropServices;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The native library beside the module: loading it, its environment and its last error.</summary>
internal static class Library
{
    internal const string Name = "clusapi";

    internal static readonly bool OnWindows = RuntimeInformation.IsOSPlatform(OSPlatform.Windows);

    internal static readonly string Folder = Path.GetDirectoryName(typeof(Library).Assembly.Location) ?? ".";

    private static readonly object Loading = new object();
    private static bool loaded;

    /// <summary>
    /// Makes ready for calls: loads the library of the module's folder, and passes on what $env: has been set to. Every way into
    /// the library begins here.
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

    /// <summary>Where the library keeps its state unless a configuration file says otherwise.</summary>
    internal static string StateFolder
    {
        get
        {
            var chosen = Environment.GetEnvironmentVariable("CLUSAPI_STATE_DIR");
            if (!string.IsNullOrEmpty(chosen)) return chosen!;
            if (OnWindows) return Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.CommonApplicationData), "clusapi");
            var state = Environment.GetEnvironmentVariable("XDG_STATE_HOME");
            return state?.StartsWith("/", StringComparison.Ordinal) == true
                ? Path.Combine(state, "clusapi")
                : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".local", "state", "clusapi");
        }
    }

    /// <summary>The error of the last function that returned a handle or a state. Call it at once, on the same thread.</summary>
    internal static uint LastError() => OnWindows ? unchecked((uint)Marshal.GetLastWin32Error()) : GetLastError();

    // Every Windows has a clusapi.dll of its own, which manages real clusters: a missing library must never lead there.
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
