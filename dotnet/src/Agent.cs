using System;
using System.Diagnostics;
using System.Globalization;
using System.Threading;

namespace Clusapi.Testing;

/// <summary>
/// A background program that a test runs on a simulated computer. Disposing the <see cref="TestCluster"/> kills the program.
/// </summary>
public sealed class Agent : IDisposable
{
    private readonly TestCluster cluster;
    private readonly (string, object?) number;

    internal Agent(TestCluster cluster, int number) => (this.cluster, this.number) = (cluster, ("number", number));

    /// <summary>
    /// The program's exit code, or null while it runs. The code is 137 after <see cref="Stop"/>, or if its computer was switched off.
    /// </summary>
    public int? ExitCode => cluster.Send("agent status", number).Member("exitCode") is { } code
        ? unchecked((int)uint.Parse(code, CultureInfo.InvariantCulture))
        : null;

    /// <summary>The text that the program has written to standard output and standard error so far.</summary>
    public string Output => cluster.Send("agent output", number).Member("output")!;

    /// <summary>Waits for the program to exit, and returns its exit code.</summary>
    /// <exception cref="TimeoutException">The program is still running after the timeout.</exception>
    public int Wait(int timeoutMs = 60_000)
    {
        for (var time = Stopwatch.StartNew(); ; Thread.Sleep(10))
        {
            if (ExitCode is { } code) return code;
            if (time.ElapsedMilliseconds >= timeoutMs) throw new TimeoutException($"The agent still runs after {timeoutMs} ms.");
        }
    }

    /// <summary>Kills the program and its child processes, and waits until they have exited.</summary>
    public void Stop()
    {
        if (!cluster.IsDisposed) cluster.Send("agent stop", number);
    }

    /// <summary>Kills the program, as <see cref="Stop"/> does.</summary>
    public void Dispose() => Stop();
}
