using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Runtime.InteropServices;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// On Linux, creates a simulated computer's Windows folders in computers/NAME/C of the state folder, and points variables such as TEMP to
/// them. They change with each test fixture. Variables that the user has set are kept. Thread-safe.
/// </summary>
internal static class NodeFolders
{
    // The variable that holds the simulated C: folder. A child process uses it to tell which inherited variables were set here, and not by
    // the user.
    private const string RootVariable = "CLUSCTL_SYSTEM_DRIVE";
    private const string Profile = TestFolder.Profile;

    private static readonly (string Names, string Folder)[] Folders =
    [
        .. ProfileFolders.All, ("Public", "Users/Public"), ("SystemRoot WinDir", "Windows"),
        ("ProgramData AllUsersProfile", "ProgramData"), ("ProgramFiles", "Program Files"), ("ProgramFiles(x86)", "Program Files (x86)"),
    ];

    private static readonly string[] OtherFolders = [Profile + "/Desktop", TestFolder.Documents, "Windows/Temp", "Windows/System32", TestFolder.Reports];

    private static readonly object Gate = new();

    /// <summary>The Linux folder that represents the local simulated computer's C: drive, or null if there is none.</summary>
    internal static string? Root => TestFolder.Variable(RootVariable);

    /// <summary>
    /// Points variables such as TEMP to the current simulated computer's folders, creating them if needed. Returns the C: folder, or null.
    /// </summary>
    internal static string? Update()
    {
        if (RuntimeInformation.IsOSPlatform(OSPlatform.Windows)) return null;
        lock (Gate)
        {
            var (before, root) = (Root, TestFolder.HasReaders ? TestFolder.DriveOf(null) : null);
            if (root != null && root != before && !TestFolder.Try(() => Create(root))) root = null;
            if (root == before) return root;
            foreach (var (old, wanted) in Variables(before).Zip(Variables(root), (old, wanted) => (old, wanted)))
            {
                var value = TestFolder.Variable(old.Name);
                if (value is null || value == old.Value) Environment.SetEnvironmentVariable(old.Name, wanted.Value);
            }

            Environment.SetEnvironmentVariable(RootVariable, root);
            return root;
        }
    }

    private static void Create(string root)
    {
        foreach (var folder in Folders.Select(each => each.Folder).Concat(OtherFolders)) Directory.CreateDirectory(Path.Combine(root, folder));
        const string shared = "../../../" + TestFolder.SharedStorage;
        Directory.CreateDirectory(Path.Combine(root, shared));
        _ = CreateLink(Encoding.UTF8.GetBytes(shared + '\0'), Encoding.UTF8.GetBytes($"{root}/{TestFolder.SharedStorage}\0"));
    }

    // Returns the Windows folder variables with their values under `root`. Each name comes in several spellings, because Windows scripts
    // ignore case.
    private static IEnumerable<(string Name, string? Value)> Variables(string? root) =>
        from each in Folders.Select(each => (each.Names, Value: $"{root}/{each.Folder}")).Append((Names: "SystemDrive HomeDrive", Value: "C:"))
        from name in each.Names.Split(' ')
        from spelling in new[] { name, name.ToUpperInvariant(), name.ToLowerInvariant(), name[0] + name.Substring(1).ToLowerInvariant() }.Distinct()
        select (spelling, root is null ? null : each.Value);

    [DllImport("libc", EntryPoint = "symlink")]
    private static extern int CreateLink(byte[] target, byte[] link);
}
