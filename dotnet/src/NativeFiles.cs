using System;
using System.IO;
using System.Linq;
using System.Runtime.InteropServices;

namespace Clusapi.Testing;

/// <summary>Locates the NuGet package's native files, clusctl and the clusapi library, in the application's build output.</summary>
internal static class NativeFiles
{
    internal static readonly bool OnWindows = RuntimeInformation.IsOSPlatform(OSPlatform.Windows);

    /// <summary>Returns the path of the clusctl program that is in the same folder as the clusapi library.</summary>
    internal static string FindClusctl()
    {
        var (system, library, program) = OnWindows ? ("win", "clusapi.dll", "clusctl.exe") : ("linux", "libclusapi.so", "clusctl");
        var runtime = $"{system}-{RuntimeInformation.ProcessArchitecture}".ToLowerInvariant();
        string[] folders = [Path.Combine(AppContext.BaseDirectory, "runtimes", runtime, "native"), AppContext.BaseDirectory];
        // In PowerShell, the native files are in the module's folder, beside this assembly.
        var ofModule = Path.GetDirectoryName(Path.Combine(AppContext.BaseDirectory, typeof(NativeFiles).Assembly.Location));
        var folder = folders.Append(ofModule)
            .FirstOrDefault(each => File.Exists(Path.Combine(each, library)) && File.Exists(Path.Combine(each, program)))
            ?? throw new FileNotFoundException($"{library} and {program} for {runtime} are in neither {folders[0]} nor {folders[1]}.");
        return Path.Combine(folder, program);
    }
}
