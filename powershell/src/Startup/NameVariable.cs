namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Windows ignores the case of a variable's name, and scripts rely on that. On Linux, each spelling needs a variable.</summary>
internal static class NameVariable
{
    internal const string Name = "COMPUTERNAME";

    internal static string[] Spellings =>
        System.IO.Path.DirectorySeparatorChar == '/' ? [Name, "computername", "ComputerName", "Computername", "computerName"] : [Name];
}
