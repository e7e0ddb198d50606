using System;
using System.Diagnostics;
using System.IO;
using System.Linq;
using System.Reflection;
using System.Threading;

namespace Clusapi.Testing;

/// <summary>The right to the one state folder of the process. Parallel tests wait for it, unless that wait cannot end.</summary>
internal sealed class Turn
{
    private static readonly TimeSpan LongestTurn = TimeSpan.FromMinutes(10);
    private static readonly object Gate = new();
    private static readonly AsyncLocal<Turn> OfThisFlow = new();
    private static Turn? holder;

    private readonly MethodBase[] callers = new StackTrace().GetFrames().Select(frame => frame.GetMethod())
        .SkipWhile(method => method?.DeclaringType?.Assembly == typeof(Turn).Assembly)
        .TakeWhile(method => method?.DeclaringType is { } type && type.Assembly != typeof(object).Assembly).ToArray();

    private readonly Thread thread = Thread.CurrentThread;
    private readonly SynchronizationContext? context = SynchronizationContext.Current;
    private readonly Stopwatch held = new(), unused = new();
    private readonly FileInfo calls;
    private readonly Type type; // of the TestCluster
    private long callsLength;
    private TimeSpan nextCollection = TimeSpan.FromSeconds(1);
    private volatile Action? discard;

    internal Turn(string folder, TimeSpan idleTimeout, Type type)
    {
        this.type = type;
        calls = new FileInfo(Path.Combine(folder, "calls.jsonl"));
        lock (Gate)
        {
            for (; holder != null; Monitor.Wait(Gate, 200))
            {
                if (holder.EndIfAbandoned(isUrgent: IsWithin(holder))) break;
                var whose = $"A process has one TestCluster at a time, and that of {holder.Creator}";
                if (IsWithin(holder)) throw new InvalidOperationException($"{whose} outlives this test. Use it, or dispose it first.");
                if (!Debugger.IsAttached && (holder.IdleTime() > idleTimeout || holder.held.Elapsed - idleTimeout > LongestTurn))
                {
                    throw new TimeoutException($"{whose} is still open. Dispose it, or raise TestClusterOptions.IdleTimeout.");
                }
            }

            OfThisFlow.Value = holder = this;
            held.Start();
            unused.Start();
        }

        // Waiting tests can occupy all threads of xUnit's scheduler, so this test has to continue on others.
        if (IsOfXunit) SynchronizationContext.SetSynchronizationContext(null);
    }

    private bool IsOfXunit => context?.GetType().Namespace?.StartsWith("Xunit", StringComparison.Ordinal) == true;

    private string Creator => callers.FirstOrDefault() is { } method ? $"{method.DeclaringType}.{method.Name}" : type == typeof(TestCluster) ? "another test" : type.Name;

    internal void NoteUse()
    {
        lock (Gate) unused.Restart();
    }

    /// <summary>Called by the finalizer of the TestCluster, so it takes no lock.</summary>
    internal void Abandon(Action end) => discard = end;

    internal void End()
    {
        if (IsOfXunit && discard is null && thread == Thread.CurrentThread) SynchronizationContext.SetSynchronizationContext(context);
        lock (Gate)
        {
            holder = null;
            Monitor.PulseAll(Gate);
        }
    }

    // The body of an asynchronous method is in a nested type.
    private static Type[] TypesOf(MethodBase[] methods) =>
        methods.SelectMany(method => new[] { method.DeclaringType, method.DeclaringType.DeclaringType }).OfType<Type>().ToArray();

    // A test class gets its fixtures through its constructor, or names them in an interface.
    private bool IsWithin(Turn other)
    {
        if (OfThisFlow.Value == other && other.thread == thread) return true;
        var fixtures = TypesOf(callers).SelectMany(type => type.GetConstructors()
            .SelectMany(constructor => constructor.GetParameters()).Select(parameter => parameter.ParameterType)
            .Concat(type.GetInterfaces().SelectMany(each => each.GetGenericArguments())));
        return fixtures.Except(TypesOf(callers)).Intersect(TypesOf(other.callers).Concat(other.type == typeof(TestCluster) ? [] : [other.type])).Any();
    }

    // Only the garbage collector knows that nobody can dispose the TestCluster. It is asked ever more rarely.
    private bool EndIfAbandoned(bool isUrgent)
    {
        if (!isUrgent && IdleTime() < TimeSpan.FromSeconds(1)) return false;
        if (isUrgent || held.Elapsed >= nextCollection)
        {
            nextCollection = held.Elapsed + held.Elapsed;
            GC.Collect();
            if (isUrgent) SpinWait.SpinUntil(() => discard != null, 200); // Another finalizer may be waiting for the gate.
        }

        discard?.Invoke();
        return holder is null;
    }

    private TimeSpan IdleTime()
    {
        calls.Refresh();
        if (calls.Exists && calls.Length != callsLength)
        {
            callsLength = calls.Length;
            unused.Restart();
        }

        return unused.Elapsed;
    }
}
