using System;
using System.Diagnostics;
using System.Globalization;
using System.Threading;

namespace Clusapi.Testing;

/// <summary>A program in the background on a simulated computer. It ends with its <see cref="TestCluster"/> at the latest.</summary>
public sealed class Agent : IDisposable
{
    private readonly TestCluster cluster;
    private readonly (string, object?) number;

    internal Agent(TestCluster cluster, int number) => (this.cluster, this.number) = (cluster, ("number", number));

    /// <summary>Null while it runs. It is 137 after <see cref="Stop"/>, or after its computer was switched off.</summary>
    public int? ExitCode => cluster.Send("agent status", number).Member("exitCode") is { } code
        ? unchecked((int)uint.Parse(code, CultureInfo.InvariantCulture))
        : null;

    /// <summary>What it has written to standard output and standard error so far.</summary>
    public string Output => cluster.Send("agent output", number).Member("output")!;

    /// <summary>Waits for its end, and returns its exit code.</summary>
    /// <exception cref="TimeoutException">It still runs.</exception>
    public int Wait(int timeoutMs = 60_000)
    {
        for (var time = Stopwatch.StartNew(); ; Thread.Sleep(10))
        {
            if (ExitCode is { } code) return code;
            if (time.ElapsedMilliseconds >= timeoutMs) throw new TimeoutException($"The agent still runs after {timeoutMs} ms.");
        }
    }

    /// <summary>Kills it and its child processes, and waits for their end.</summary>
    public void Stop()
    {
        if (!cluster.IsDisposed) cluster.Send("agent stop", number);
    }

    /// <summary>Stops it.</summary>
    public void Dispose() => Stop();
}
