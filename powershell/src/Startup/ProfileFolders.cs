namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>The Windows environment variables, such as TEMP and APPDATA, that point into the user's profile folder.</summary>
internal static class ProfileFolders
{
    /// <summary>Pairs of space-separated environment variable names and the profile folder that they point to, relative to C:.</summary>
    internal static readonly (string Names, string Folder)[] All =
    [
        ("Temp Tmp", TestFolder.Temporary), ("UserProfile", TestFolder.Profile), ("AppData", TestFolder.Profile + "/AppData/Roaming"),
        ("LocalAppData", TestFolder.Profile + "/AppData/Local"),
    ];
}
