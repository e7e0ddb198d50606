using System;
using System.Collections.Generic;
using System.ComponentModel;
using System.IO;
using System.Linq;
using System.Threading;
using System.Xml.Linq;

namespace Clusapi.Testing;

/// <summary>A new cluster in a temporary state folder, which this process and its children use until it is disposed.</summary>
/// <remarks>
/// A process has one state folder at a time, so a new instance waits until the previous one is disposed.
/// Methods throw <see cref="ClusctlException"/> or <see cref="Win32Exception"/>, with the cause.
/// </remarks>
public partial class TestCluster : IDisposable
{
    private readonly Dictionary<string, string?> previousVariables = [];
    private readonly List<string> warnings = [];
    private readonly TestClusterOptions options;
    private readonly FailureWatch failure = new();
    private Turn? turn;
    private TestSession? session;
    private bool hasAgents, isMarkedFailed, follows;
    private string givenName;
    private string? lastLog;
    private int disposed;

    /// <summary>Forms the cluster C1 of N1, N2 and N3.</summary>
    public TestCluster()
        : this(new TestClusterOptions())
    {
    }

    /// <summary>Forms the cluster C1 of the given nodes, or else of N1, N2 and N3.</summary>
    public TestCluster(params string[] nodes)
        : this(new TestClusterOptions { Nodes = nodes.Length > 0 ? nodes : null })
    {
        if (nodes.Length == 0) AdviseOfUnused("An empty array of nodes", "only TestClusterOptions.Nodes = [] starts without a cluster");
    }

    /// <summary>Forms the cluster that the options describe.</summary>
    public TestCluster(TestClusterOptions options)
    {
        this.options = options;
        givenName = options.Name ?? (options.File is null ? "C1" : "");
        _ = NativeFiles.FindClusctl(); // Without the package's files, a call could reach the clusapi.dll of Windows.
        Enter(Create);
    }

    /// <summary>Lets the next test end a cluster that nobody can dispose, as after a constructor has thrown.</summary>
    ~TestCluster() => turn?.Abandon(Discard);

    /// <summary>The name of the cluster. Without nodes and a name in the options, it is the one that the program creates.</summary>
    public string Name
    {
        get
        {
            try
            {
                return follows && session is { } open ? Json.Read(open.Request(givenName, "test follow", "")).Member("name")! : givenName;
            }
            catch (Win32Exception)
            {
                return givenName; // The library is 0.4.0, or the request that needs the name tells why.
            }
        }
    }

    /// <summary>The state folder. It also holds cluster.log.</summary>
    public string Folder { get; } = Path.Combine(Path.GetTempPath(), "clusapi-" + Guid.NewGuid().ToString("N"));

    /// <summary>An open HCLUSTER, which <see cref="Dispose"/> closes. It is zero if no cluster was created.</summary>
    public IntPtr Handle { get; private set; }

    /// <summary>The warnings of clusctl and, after <see cref="Dispose"/>, those about the test, such as an untriggered fault.</summary>
    public IReadOnlyList<string> Warnings
    {
        get
        {
            lock (warnings) return warnings.ToArray();
        }
    }

    /// <summary>The contents of cluster.log, also after <see cref="Dispose"/>.</summary>
    public string Log => lastLog ?? ReadLog();

    internal bool IsDisposed => disposed != 0;

    /// <summary>Forms the cluster that a cluster file describes, under the given name.</summary>
    public static TestCluster FromFile(string path, string name = "C1") => new(new TestClusterOptions { File = path, Name = name });

    /// <summary>Runs a command of clusctl on this cluster, and returns its output.</summary>
    /// <exception cref="ClusctlException">The command has failed.</exception>
    public string Run(params string[] arguments) => RunClusctl(arguments, bypassesFaults: false);

    /// <summary>Performs an operation of the test interface. Its arguments and its reply are JSON.</summary>
    public string Request(string operation, string arguments = "")
    {
        NoteUse();
        return session!.Request(Name, operation, arguments);
    }

    /// <summary>Tells <see cref="Dispose"/> that the test has failed, where it cannot see that.</summary>
    public void MarkFailed() => isMarkedFailed = true;

    /// <summary>Closes all handles of the process, restores the environment, deletes the state folder, and warns.</summary>
    /// <remarks>After a failed test, it prints the end of the log and keeps the folder.</remarks>
    /// <exception cref="ClusterWarningException">See <see cref="TestClusterOptions.FailOnWarnings"/>.</exception>
    public void Dispose()
    {
        GC.SuppressFinalize(this);
        if (Interlocked.Exchange(ref disposed, 1) != 0) return;
        var advisories = new List<string>();
        var found = Leave(advisories);
        lastLog = ReadLog();
        var hasFailed = isMarkedFailed || failure.HasFailed;
        var failsNow = options.FailOnWarnings && !hasFailed && found.Count + Warnings.Count > 0;
        if ((hasFailed || failsNow) && !CallPlaces.IsExplored) ReportFailure(); // explore fails tests on purpose
        else DeleteFolder();
        advisories.ForEach(Show);
        found.ForEach(Warn);
        if (failsNow) throw new ClusterWarningException(string.Join("\n", Warnings.Prepend("The test has warnings:")));
    }

    internal XElement Send(string operation, params (string, object?)[] arguments) => Json.Read(Request(operation, Json.WriteArguments(arguments)));

    /// <summary>Makes way for a nested fixture. The state folder stays, and its warnings are found again at the end.</summary>
    internal void Suspend()
    {
        if (hasAgents) throw new InvalidOperationException("A fixture cannot be nested in one that has started an agent.");
        Leave();
    }

    internal void Resume()
    {
        if (turn is null && !IsDisposed) Enter(null);
    }

    private void Enter(Action? create)
    {
        var variables = options.Variables();
        variables["CLUSAPI_STATE_DIR"] = Folder;
        turn = new Turn(Folder, options.IdleTimeout, GetType());
        try
        {
            SetVariables(variables);
            Begin(collectsGarbage: true);
            if (options.Config != null) Configure(Json.ObjectText(options.Config));
            session = new TestSession();
            create?.Invoke();
            if (create != null && options.Name is null && !Send("cluster list").HasElements) (givenName, follows) = ("C1", true);
            PrepareChildren();
            CallPlaces.FollowStack(true);

            // Before it is resumed, its test may have renamed the cluster, or created one of another name.
            bool IsOwn(string? name) => create != null || Name.Split('.')[0].Equals(name, StringComparison.OrdinalIgnoreCase);
            if (!Send("cluster list").Elements().Any(each => IsOwn(each.Member("name")))) return;
            var opened = Send("test open");
            (givenName, Handle) = (follows ? givenName : opened.Member("name")!, new IntPtr((long)opened.Element("handle")));
        }
        catch
        {
            Discard();
            throw;
        }
    }

    /// <summary>Returns the warnings about the test, and adds its advisories to the list.</summary>
    private List<string> Leave(List<string>? advisories = null)
    {
        if (Interlocked.Exchange(ref turn, null) is not { } own) return [];
        try
        {
            CallPlaces.FollowStack(false);
            using var ending = session;
            givenName = Name;
            advisories?.AddRange(Json.Read(ending?.Request(givenName, "warning list", "") ?? "{}").Elements("advisories").Elements().Select(each => each.Member("text")!));
            var found = Json.Read(ending?.Request(givenName, "test end", "") ?? "[]").Elements().Select(each => each.Value);
            return [.. found, .. NativeEnvironment.Update().Select(name => $"{name} changed during the test, which the library did not see.")];
        }
        finally
        {
            (session, Handle) = (null, IntPtr.Zero);
            SetVariables(previousVariables);
            own.End();
        }
    }

    private void Discard()
    {
        disposed = 1;
        Leave();
        DeleteFolder();
    }

    private void DeleteFolder()
    {
        try
        {
            FolderTree.Delete(Folder);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The folder was never created, or a program still has its files open.
        }
    }

    private void ReportFailure()
    {
        const int ShownLines = 40;
        var lines = Log.TrimEnd().Split('\n');
        var report = lines.Skip(lines.Length - ShownLines).Prepend("Cluster log:")
            .Append("To inspect the cluster with clusctl show, set CLUSAPI_STATE_DIR to " + Folder);
        (options.FailureOutput ?? options.Output ?? Console.Error.WriteLine)(string.Join("\n", report));
    }

    // The library has created the folder by now, with the right permissions.
    private void Configure(string json)
    {
        var path = Path.Combine(Folder, "config.json");
        File.WriteAllText(path, json);
        SetVariables(new() { ["CLUSAPI_CONFIG"] = path });
        Begin(collectsGarbage: false);
    }

    private void SetVariables(Dictionary<string, string?> variables)
    {
        foreach (var name in variables.Keys.Where(name => !previousVariables.ContainsKey(name)))
            previousVariables[name] = Environment.GetEnvironmentVariable(name);
        foreach (var each in variables) Environment.SetEnvironmentVariable(each.Key, each.Value);
        NativeEnvironment.UpdateAll();
    }

    private static void Begin(bool collectsGarbage)
    {
        const int InvalidState = 5023;
        try
        {
            TestSession.RequestForProcess("test begin");
        }
        catch (Win32Exception error) when (error.NativeErrorCode == InvalidState)
        {
            if (!collectsGarbage) throw new InvalidOperationException(error.Message, error);
            GC.Collect(); // Closes the SafeHandles that were dropped outside any TestCluster.
            GC.WaitForPendingFinalizers();
            Begin(collectsGarbage: false);
        }
        catch (Win32Exception error)
        {
            throw new ClusctlException(1, error.Message); // Callers of 0.2.0 expect this for a wrong configuration.
        }
    }

    private void Create()
    {
        foreach (var each in options.Computers) Computer(each.Key).Set(each.Value);
        var nodes = (options.Nodes ?? ["N1", "N2", "N3"]).Select(node => "--node=" + node).ToList();
        string[] defaults = options.WindowsDefaults ? ["--windows-defaults"] : [];
        if (options.File != null) SetUp(["apply", .. defaults, "--", options.File]);
        else if (nodes.Count > 0) SetUp(["cluster", "create", .. defaults, .. nodes, .. options.Addresses.Select(each => "--ip=" + each), "--", Name]);
        if (options.WindowsDefaults && !Send("cluster list").HasElements) AdviseOfUnused(nameof(options.WindowsDefaults), "the fixture creates no cluster");
    }

    private void AdviseOfUnused(string setting, string why) => Send("warning unused", ("setting", setting), ("why", why));

    private void PrepareChildren()
    {
        var children = Send("test environment", ("clusctl", NativeFiles.FindClusctl()));
        SetVariables(children.Element("variables").Elements()
            .ToDictionary(each => each.Member("name")!, each => each.Member("value") is { Length: > 0 } value ? value : null));
        foreach (var warning in children.Element("warnings").Elements()) Warn(warning.Value);
    }

    private void SetUp(params string[] arguments) => RunClusctl(arguments, bypassesFaults: true);

    private string RunClusctl(string[] arguments, bool bypassesFaults)
    {
        NoteUse();
        // After a file with only computers, an applied file keeps its own name, which --cluster would replace.
        var name = follows && options.File != null && arguments.Contains("apply") ? "" : Name;
        var run = new ClusctlRun(NativeFiles.FindClusctl(), name.Length == 0 ? arguments : ["--cluster", name, .. arguments], bypassesFaults);
        if (run.ExitCode != 0) throw new ClusctlException(run.ExitCode, run.Failure);
        // A later command may create what the scenario names, so Dispose checks that.
        foreach (var warning in run.Warnings.Where(each => each.Topic != "scenario")) Warn(warning.Text);
        return run.Output;
    }

    private void NoteUse()
    {
        if (IsDisposed) throw new ObjectDisposedException(nameof(TestCluster));
        if (turn is null) throw new InvalidOperationException("This fixture is suspended until the nested one is removed.");
        turn.NoteUse();
    }

    private string ReadLog()
    {
        try
        {
            var path = Path.Combine(Folder, "cluster.log");
            using var reader = new StreamReader(File.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
            return reader.ReadToEnd();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    private void Warn(string text)
    {
        lock (warnings) warnings.Add(text);
        Show(text);
    }

    private void Show(string text)
    {
        if (options.Output is { } output) output(text);
        else Console.Error.WriteLine("Warning: " + text);
    }
}
