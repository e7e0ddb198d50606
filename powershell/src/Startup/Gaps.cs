using System;
using System.IO;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Records "gaps", which are uses of features that are not simulated, as files in the state folder (see src/launch/gaps.hpp). The test
/// warns about them at its end. Outside a test, nothing is recorded.
/// </summary>
internal static class Gaps
{
    private const int LongestFileName = 200;

    internal static void NoteMissing(string name) => Change("missing", name, Create);

    internal static void ForgetMissing(string name) => Change("missing", name, File.Delete);

    internal static void NoteSupplied(string name) => Change("supplied", name, Create);

    private static void Create(string file)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(file));
        File.WriteAllBytes(file, []);
    }

    private static void Change(string kind, string name, Action<string> change)
    {
        if (TestFolder.Current is not { } state) return;
        // Percent-encode the name for use as a file name. The UTF-8 round trip replaces lone surrogates, which cannot be escaped.
        var file = Uri.EscapeDataString(Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(Shorten(name))));
        TestFolder.Try(() => change(Path.Combine(state, "gaps", kind, Shorten(file))));
    }

    private static string Shorten(string text) => text.Substring(0, Math.Min(text.Length, LongestFileName));
}
