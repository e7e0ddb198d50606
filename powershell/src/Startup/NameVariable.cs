namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// The common spellings of $env:COMPUTERNAME. Scripts rely on Windows ignoring case, so on Linux each spelling needs its own variable.
/// </summary>
internal static class NameVariable
{
    internal const string Name = "COMPUTERNAME";

    internal static string[] Spellings =>
        System.IO.Path.DirectorySeparatorChar == '/' ? [Name, "computername", "ComputerName", "Computername", "computerName"] : [Name];
}
