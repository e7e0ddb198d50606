namespace Clusapi.Testing;

/// <summary>Runs the clusctl of the package.</summary>
internal static class Clusctl
{
    /// <summary>Returns a run that has succeeded, or throws <see cref="ClusctlException"/>.</summary>
    internal static ClusctlRun Run(params string[] arguments)
    {
        var run = new ClusctlRun(NativeFiles.FindClusctl(), arguments);
        return run.ExitCode == 0 ? run : throw new ClusctlException(run.ExitCode, run.Error);
    }
}
