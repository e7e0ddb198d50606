using System;
using System.IO;
using System.Linq;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Clusapi.Testing;

/// <summary>Deletes a folder without following links.</summary>
internal static class FolderTree
{
    /// <summary>
    /// Deletes a folder recursively, and throws as Directory.Delete does. Under Wine, keeps a folder that contains a Linux symlink.
    /// </summary>
    internal static void Delete(string folder)
    {
        var isWine = RuntimeInformation.IsOSPlatform(OSPlatform.Windows)
            && GetProcAddress(GetModuleHandleW("ntdll.dll"), Encoding.ASCII.GetBytes("wine_get_version\0")) != IntPtr.Zero;
        if (!isWine || !HasLinkOfLinux(Path.GetFullPath(folder))) Directory.Delete(folder, recursive: true);
    }

    // Returns whether the path is, or contains, a Linux symlink. Wine hides symlinks from .NET, and would delete a link's target.
    private static bool HasLinkOfLinux(string path)
    {
        var expected = Path.Combine(FinalPath(Path.GetDirectoryName(path)!), Path.GetFileName(path));
        return !FinalPath(path).Equals(expected, StringComparison.OrdinalIgnoreCase)
            || (Directory.Exists(path) && Directory.EnumerateFileSystemEntries(path).Any(HasLinkOfLinux));
    }

    private static string FinalPath(string path)
    {
        const int BackupSemantics = 0x0200_0000;
        using var file = CreateFileW(path, 0, FileShare.ReadWrite | FileShare.Delete, IntPtr.Zero, FileMode.Open, BackupSemantics, IntPtr.Zero);
        var name = new char[short.MaxValue + 1];
        var length = file.IsInvalid ? 0 : GetFinalPathNameByHandleW(file, name, name.Length, 0);
        if (length == 0 || length >= name.Length) throw new IOException($"Cannot open {path}.");
        return new string(name, 0, length);
    }

    [DllImport("kernel32", CharSet = CharSet.Unicode)]
    private static extern IntPtr GetModuleHandleW(string name);

    [DllImport("kernel32")]
    private static extern IntPtr GetProcAddress(IntPtr module, byte[] name);

    [DllImport("kernel32", CharSet = CharSet.Unicode)]
    private static extern SafeFileHandle CreateFileW(string path, int access, FileShare share, IntPtr security, FileMode mode, int flags, IntPtr template);

    [DllImport("kernel32", CharSet = CharSet.Unicode)]
    private static extern int GetFinalPathNameByHandleW(SafeFileHandle file, [Out] char[] name, int capacity, int flags);
}
