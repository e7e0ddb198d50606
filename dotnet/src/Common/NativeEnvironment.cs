using System;
using System.Collections.Generic;
using System.Linq;
using System.Runtime.InteropServices;
using System.Text;

namespace Clusapi.Common;

/// <summary>
/// Copies environment variables from .NET to the C runtime. On Linux, .NET changes only its own copy of the environment, which native code
/// does not see.
/// </summary>
internal static class NativeEnvironment
{
    private static readonly Dictionary<string, string?> Passed = new(StringComparer.Ordinal);
    private static List<string>? inherited;

    /// <summary>
    /// Copies the variables that the clusapi library reads to the native environment. Returns the names of the changed variables.
    /// </summary>
    internal static List<string> Update() => Update(name => name.StartsWith("CLUSAPI_", StringComparison.Ordinal));

    /// <summary>Copies all variables to the native environment, so that programs started by native code inherit them.</summary>
    internal static void UpdateAll() => Update(name => name.Length > 0);

    internal static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text + "\0");

    private static List<string> Update(Func<string, bool> isWanted)
    {
        if (RuntimeInformation.IsOSPlatform(OSPlatform.Windows)) return [];
        lock (Passed)
        {
            var names = Environment.GetEnvironmentVariables().Keys.Cast<string>().Concat(inherited ??= InheritedNames().ToList());
            return names.Concat(Passed.Keys).Where(isWanted).Union(["HOME", "XDG_STATE_HOME"]).ToList().FindAll(Pass);
        }
    }

    // Returns the names of the variables that the process started with, so that Update also unsets those that .NET code has removed.
    private static IEnumerable<string> InheritedNames()
    {
        try
        {
            return System.IO.File.ReadAllText("/proc/self/environ").Split('\0').Select(entry => entry.Split('=')[0]);
        }
        catch (Exception error) when (error is System.IO.IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static bool Pass(string name)
    {
        var value = Environment.GetEnvironmentVariable(name);
        if (Passed.TryGetValue(name, out var before) && before == value) return false;
        _ = value is null ? UnsetEnvironment(Utf8(name)) : SetEnvironment(Utf8(name), Utf8(value), 1);
        Passed[name] = value;
        return true;
    }

    [DllImport("libc", EntryPoint = "setenv")]
    private static extern int SetEnvironment(byte[] name, byte[] value, int overwrite);

    [DllImport("libc", EntryPoint = "unsetenv")]
    private static extern int UnsetEnvironment(byte[] name);
}
