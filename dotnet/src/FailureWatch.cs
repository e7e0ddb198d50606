using System;
using System.Linq;
using System.Runtime.ExceptionServices;
using System.Threading;

namespace Clusapi.Testing;

/// <summary>Notices that a test fails, without a reference to its framework, which does not tell Dispose.</summary>
internal sealed class FailureWatch
{
    private static readonly string[] Frameworks = ["Xunit.Sdk", "NUnit.Framework", "Microsoft.VisualStudio.TestTools.UnitTesting"];
    private static readonly string[] OtherOutcomes = ["Skip", "Ignore", "Inconclusive", "Success"];
    private static readonly AsyncLocal<FailureWatch> OfThisFlow = new();

    private volatile bool hasFailedAssertion;

    static FailureWatch() => AppDomain.CurrentDomain.FirstChanceException += Observe;

    internal FailureWatch() => OfThisFlow.Value = this;

    /// <summary>xUnit 3 knows the result when it disposes a test class. Within a test, only a failed assertion tells.</summary>
    internal bool HasFailed => ResultOfXunit() is { } result ? result == "Failed" : hasFailedAssertion;

    private static string? ResultOfXunit()
    {
        var context = AppDomain.CurrentDomain.GetAssemblies().FirstOrDefault(each => each.GetName().Name == "xunit.v3.core")
            ?.GetType("Xunit.TestContext")?.GetProperty("Current")?.GetValue(null);
        return Read(Read(context, "TestState"), "Result")?.ToString();

        static object? Read(object? from, string name) => from?.GetType().GetProperty(name)?.GetValue(from);
    }

    private static void Observe(object sender, FirstChanceExceptionEventArgs thrown)
    {
        var type = thrown.Exception.GetType();
        if (OfThisFlow.Value is { } watch && Frameworks.Contains(type.Namespace) && !OtherOutcomes.Any(type.Name.Contains)) watch.hasFailedAssertion = true;
    }
}
