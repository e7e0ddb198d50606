using System;
using System.Linq;
using System.Runtime.ExceptionServices;
using System.Threading;

namespace Clusapi.Testing;

/// <summary>
/// Detects that the running test has failed, which test frameworks do not report to Dispose. Needs no reference to a framework.
/// </summary>
internal sealed class FailureWatch
{
    private static readonly string[] Frameworks = ["Xunit.Sdk", "NUnit.Framework", "Microsoft.VisualStudio.TestTools.UnitTesting"];
    private static readonly string[] OtherOutcomes = ["Skip", "Ignore", "Inconclusive", "Success"];
    private static readonly AsyncLocal<FailureWatch> OfThisFlow = new();

    private volatile bool hasFailedAssertion;

    static FailureWatch() => AppDomain.CurrentDomain.FirstChanceException += Observe;

    internal FailureWatch() => OfThisFlow.Value = this;

    /// <summary>Whether the test has failed: xUnit 3's result if that is known yet, or else whether an assertion has failed.</summary>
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
