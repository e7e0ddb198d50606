using System;
using System.Diagnostics;
using System.IO;
using System.Linq;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Threading;

namespace Clusapi.Testing;

/// <summary>
/// A process-wide lock that lets only one TestCluster be open at a time. Parallel tests wait for the lock, but throw if the wait could
/// never end.
/// </summary>
internal sealed class Turn
{
    private static readonly TimeSpan LongestTurn = TimeSpan.FromMinutes(10);
    private static readonly string[] SetUpAttributes = ["SetUp", "OneTimeSetUp", "TestInitialize", "ClassInitialize", "AssemblyInitialize"];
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
    private readonly Type type; // the runtime type of the TestCluster that owns this lock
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
                if (holder.EndIfAbandoned(isUrgent: IsWithin(holder) || holder.OutlivesItsClass)) break;
                var whose = $"A process has one TestCluster at a time, and that of {holder.Creator}";
                if (holder.OutlivesItsClass && !TypesOf(callers).Contains(holder.SetUp!.DeclaringType))
                {
                    throw new InvalidOperationException(
                        $"{whose} stays open until all tests have run. Dispose it in [ClassCleanup(ClassCleanupBehavior.EndOfClass)].");
                }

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

        // Leave xUnit's synchronization context: tests that wait for this lock can occupy all its threads, and starve this test.
        if (IsOfXunit) SynchronizationContext.SetSynchronizationContext(null);
    }

    private bool IsOfXunit => context?.GetType().Namespace?.StartsWith("Xunit", StringComparison.Ordinal) == true;

    // The set-up method that created the cluster, if any. It has run before each test of its class.
    private MethodBase? SetUp => callers.Select(AsWritten).FirstOrDefault(method =>
        method.Name.EndsWith("InitializeAsync", StringComparison.Ordinal) || SetUpAttributes.Any(name => AttributeOf(method, name) != null));

    // Before version 4, MSTest by default cleans up a class only at the end of the assembly.
    private bool OutlivesItsClass =>
        SetUp is { } setUp && AttributeOf(setUp, "ClassInitialize") is { } initialize
        && initialize.AttributeType.Assembly.GetType(initialize.AttributeType.Namespace + ".ClassCleanupBehavior") is { } behavior
        && !setUp.DeclaringType.GetMethods().SelectMany(method => method.CustomAttributes).Concat(setUp.Module.Assembly.CustomAttributes)
            .SelectMany(attribute => attribute.ConstructorArguments)
            .Any(argument => argument.ArgumentType == behavior && Enum.GetName(behavior, argument.Value) == "EndOfClass");

    private string Creator => callers.Select(AsWritten).FirstOrDefault() is { } method ? $"{method.DeclaringType}.{method.Name}" : type == typeof(TestCluster) ? "another test" : type.Name;

    internal void NoteUse()
    {
        lock (Gate) unused.Restart();
    }

    /// <summary>
    /// Marks the lock's owner as abandoned, so that a waiting test runs <paramref name="end"/> to clean up. Takes no lock, because a
    /// finalizer calls it.
    /// </summary>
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

    // Returns the types that declare the methods, and their enclosing types, because an async method's body is in a nested type.
    private static Type[] TypesOf(MethodBase[] methods) =>
        methods.SelectMany(method => new[] { method.DeclaringType, method.DeclaringType.DeclaringType }).OfType<Type>().ToArray();

    // Returns the async method whose body is this method of a state machine, or else the method itself.
    private static MethodBase AsWritten(MethodBase method) =>
        method.DeclaringType.DeclaringType?.GetMethods(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static).FirstOrDefault(each =>
            each.GetCustomAttribute<AsyncStateMachineAttribute>()?.StateMachineType == method.DeclaringType) ?? method;

    private static CustomAttributeData? AttributeOf(MethodBase method, string name) =>
        method.CustomAttributes.FirstOrDefault(each => each.AttributeType.Name == name + "Attribute");

    // Returns whether the lock's holder is this test, its set-up or one of its class fixtures, so that waiting would deadlock. Fixtures are
    // recognized among the test class's constructor parameters and interfaces.
    private bool IsWithin(Turn other)
    {
        if (OfThisFlow.Value == other) return true;
        if (other.SetUp is { } setUp && SetUp != setUp && (AttributeOf(setUp, "AssemblyInitialize") != null || TypesOf(callers).Contains(setUp.DeclaringType)))
        {
            return true;
        }

        var fixtures = TypesOf(callers).SelectMany(type => type.GetConstructors()
            .SelectMany(constructor => constructor.GetParameters()).Select(parameter => parameter.ParameterType)
            .Concat(type.GetInterfaces().SelectMany(each => each.GetGenericArguments())));
        return fixtures.Except(TypesOf(callers)).Intersect(TypesOf(other.callers).Concat(other.type == typeof(TestCluster) ? [] : [other.type])).Any();
    }

    // Removes the lock holder's TestCluster if it is unreachable, and returns whether the lock is free. Each check needs a garbage
    // collection, so the intervals double.
    private bool EndIfAbandoned(bool isUrgent)
    {
        if (!isUrgent && IdleTime() < TimeSpan.FromSeconds(1)) return false;
        if (isUrgent || held.Elapsed >= nextCollection)
        {
            nextCollection = held.Elapsed + held.Elapsed;
            GC.Collect();
            // Wait briefly for the TestCluster's finalizer. WaitForPendingFinalizers could deadlock, as another finalizer may need Gate.
            if (isUrgent) SpinWait.SpinUntil(() => discard != null, 200);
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
