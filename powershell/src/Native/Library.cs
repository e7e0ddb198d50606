using System;
using System.Collections.Generic;
using System.IO;
using System.Runtime.InteropServices;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The native library beside the module: loading it, its environment and its last error.</summary>
internal static class Library
{
    internal const string Name = "clusapi";

    internal static readonly bool OnWindows = RuntimeInformation.IsOSPlatform(OSPlatform.Windows);

    internal static readonly string Folder = Path.GetDirectoryName(typeof(Library).Assembly.Location) ?? ".";

    // What the library reads from its environment. .NET keeps a copy of its own on Linux, which $env: changes.
    private static readonly string[] Variables =
    {
        "CLUSAPI_STATE_DIR", "CLUSAPI_CONFIG", "CLUSAPI_LOG", "CLUSAPI_TRACE", "XDG_STATE_HOME", "HOME",
        "CLUSAPI_RELEASE", "CLUSAPI_ACCOUNT", "CLUSAPI_DOMAIN",
    };

    private static readonly Dictionary<string, string?> Passed = new Dictionary<string, string?>(StringComparer.Ordinal);
    private static bool loaded;

    /// <summary>
    /// Makes ready for calls: loads the library of the module's folder, and passes on what $env: has been set to. Every way into
    /// the library begins here.
    /// </summary>
    internal static void Prepare()
    {
        lock (Passed)
        {
            if (!loaded) Load();
            loaded = true;
            if (!OnWindows) PassEnvironment();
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

    private static void PassEnvironment()
    {
        foreach (var name in Variables)
        {
            var value = Environment.GetEnvironmentVariable(name);
            if (Passed.TryGetValue(name, out var before) && before == value) continue;
            _ = value is null ? UnsetEnvironment(Utf8(name)) : SetEnvironment(Utf8(name), Utf8(value), 1);
            Passed[name] = value;
        }
    }

    internal static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text + "\0");

    private const uint SearchItsOwnFolder = 8;

    [DllImport("kernel32", CharSet = CharSet.Unicode, SetLastError = true)]
    private static extern IntPtr LoadLibraryEx(string path, IntPtr reserved, uint flags);

    [DllImport("libc", EntryPoint = "setenv")]
    private static extern int SetEnvironment(byte[] name, byte[] value, int overwrite);

    [DllImport("libc", EntryPoint = "unsetenv")]
    private static extern int UnsetEnvironment(byte[] name);

    [DllImport(Name)]
    private static extern uint GetLastError();
}
