using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Threading;

namespace Clusapi.Testing;

/// <summary>A new cluster in a temporary state folder, which this process and its children use until it is disposed.</summary>
/// <remarks>
/// A process has one state folder at a time, so a new instance waits until the previous one is disposed. Close all handles that
/// you have opened before you create the next one.
/// </remarks>
public sealed class TestCluster : IDisposable
{
    private const string StateVariable = "CLUSAPI_STATE_DIR";
    private static readonly SemaphoreSlim Turn = new(1);
    private static readonly TimeSpan TurnTimeout = TimeSpan.FromMinutes(10);

    private readonly string? previousFolder;
    private readonly List<string> warnings = new();
    private int disposed;

    /// <summary>Forms the cluster C1 of the given nodes, or else of N1, N2 and N3.</summary>
    public TestCluster(params string[] nodes)
        : this("C1", ["cluster", "create", "C1", .. (nodes.Length > 0 ? nodes : ["N1", "N2", "N3"]).Select(node => "--node=" + node)])
    {
    }

    private TestCluster(string name, string[] command)
    {
        if (!Turn.Wait(TurnTimeout)) throw new TimeoutException("A process has one TestCluster at a time. Dispose the other one first.");
        Name = name;
        previousFolder = Environment.GetEnvironmentVariable(StateVariable);
        try
        {
            UseFolder(Folder);
            Clusctl.Run("run", "--no-preload", "--", NativeFiles.FindClusctl(), "--version"); // Refuses a site, whose clusters belong to others.
            Run(command);
            TestInterface.BypassFaults(Open);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>The name of the cluster.</summary>
    public string Name { get; }

    /// <summary>The state folder. It also holds cluster.log.</summary>
    public string Folder { get; } = Path.Combine(Path.GetTempPath(), "clusapi-" + Guid.NewGuid().ToString("N"));

    /// <summary>An open HCLUSTER, which <see cref="Dispose"/> closes.</summary>
    public IntPtr Handle { get; private set; }

    /// <summary>The warnings of clusctl and, after <see cref="Dispose"/>, of the scenario. They also go to standard error.</summary>
    public IReadOnlyList<string> Warnings
    {
        get
        {
            lock (warnings) return warnings.ToArray();
        }
    }

    /// <summary>Forms the cluster that a cluster file describes, under the given name.</summary>
    public static TestCluster FromFile(string path, string name = "C1") => new(name, ["apply", "--", path]);

    /// <summary>Runs a command of clusctl on this cluster, and returns its output.</summary>
    /// <exception cref="ClusctlException">The command has failed.</exception>
    public string Run(params string[] arguments)
    {
        if (disposed != 0) throw new ObjectDisposedException(nameof(TestCluster));
        var run = Clusctl.Run(["--cluster", Name, .. arguments]);
        // A later command may create what the scenario names, so Dispose checks that.
        foreach (var warning in run.Warnings.Where(each => each.Topic != "scenario")) Warn(warning.Text);
        return run.Output;
    }

    /// <summary>Restores the environment and deletes the state folder.</summary>
    public void Dispose()
    {
        if (Interlocked.Exchange(ref disposed, 1) != 0) return;
        try
        {
            if (Handle != IntPtr.Zero) Array.ForEach(TestInterface.UnmatchedNames(), Warn);
            Close();
            UseFolder(previousFolder);
            Directory.Delete(Folder, recursive: true);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The folder was never created, or a program still has its files open.
        }
        finally
        {
            Turn.Release();
        }
    }

    private static void UseFolder(string? folder)
    {
        Environment.SetEnvironmentVariable(StateVariable, folder);
        if (NativeFiles.OnWindows) return;
        // On Linux, .NET changes only its own copy of the environment.
        _ = folder is null ? NativeMethods.UnsetEnvironment(StateVariable) : NativeMethods.SetEnvironment(StateVariable, folder, 1);
    }

    private void Warn(string text)
    {
        lock (warnings) warnings.Add(text);
        Console.Error.WriteLine("Warning: " + text);
    }

    // The ID of a group tells this cluster from an earlier one of the same name.
    private void Open()
    {
        var groupId = Json.Read(Run("--json", "group", "list")).Elements().First().Member("id")!;
        if (TryOpen(groupId)) return;
        Close();
        GC.Collect(); // Closes the SafeHandles that an earlier test has dropped.
        GC.WaitForPendingFinalizers();
        if (!TryOpen(groupId))
        {
            throw new InvalidOperationException("The library keeps its previous state folder while a handle is open. Close that handle first.");
        }
    }

    private bool TryOpen(string groupId)
    {
        Handle = NativeMethods.OpenCluster(Name);
        var group = Handle == IntPtr.Zero ? IntPtr.Zero : NativeMethods.OpenClusterGroup(Handle, groupId);
        return group != IntPtr.Zero && NativeMethods.CloseClusterGroup(group);
    }

    private void Close()
    {
        if (Handle != IntPtr.Zero) NativeMethods.CloseCluster(Handle);
        Handle = IntPtr.Zero;
    }
}
