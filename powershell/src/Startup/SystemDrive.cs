using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>
/// Provides a simulated C: drive in one runspace on Linux. The drive is removed if the script creates a C: drive of its own.
/// </summary>
internal sealed class SystemDrive
{
    private const string Name = "C", Scope = "global", Description = "The system drive of a simulated computer";

    private string? root;
    private bool makesWay;

    /// <summary>
    /// Maps the C: drive to a folder, or removes the drive if <paramref name="folder"/> is null. Called before each command lookup.
    /// </summary>
    internal void Update(SessionState state, string? folder, string command)
    {
        // Keep our C: drive removed throughout a New-PSDrive statement, because PowerShell looks up all commands of a pipeline before it
        // runs the first.
        if (makesWay || RunningScript.Contains(command, "New-PSDrive"))
        {
            var statement = RunningScript.Text;
            makesWay = RunningScript.Contains(statement, "New-PSDrive") && !RunningScript.Contains(statement, @"C:\", "C:/") && state.Drive.Current?.Name != Name;
        }

        if (makesWay) folder = null;
        if (folder == root) return;
        var existing = state.Drive.GetAllAtScope(Scope).FirstOrDefault(each => each.Name is Name or "c");
        if (existing != null && existing.Description != Description) return;
        root = folder;
        if (existing != null)
        {
            if (state.Drive.Current == existing) state.Path.SetLocation(WildcardPattern.Escape(System.Environment.CurrentDirectory));
            state.Drive.Remove(Name, force: true, Scope);
        }

        if (folder != null) state.Drive.New(new PSDriveInfo(Name, state.Provider.GetOne("FileSystem"), folder, Description, null), Scope);
    }
}
