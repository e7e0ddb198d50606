using System;
using System.IO;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Writes the files of src/launch/gaps.hpp, from which a test makes its last warnings. Outside a test, it does nothing.</summary>
internal static class Gaps
{
    private const int LongestFileName = 200;

    internal static void NoteMissing(string name) => Change("missing", name, Create);

    internal static void ForgetMissing(string name) => Change("missing", name, File.Delete);

    internal static void NoteSupplied(string name) => Change("supplied", name, Create);

    internal static void NoteChangeOfHost(string command) => Change("changed", command, Create);

    private static void Create(string file)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(file));
        File.WriteAllBytes(file, []);
    }

    private static void Change(string kind, string name, Action<string> change)
    {
        if (TestFolder.Current is not { } state) return;
        var file = Uri.EscapeDataString(Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(Shorten(name)))); // without lone surrogates
        TestFolder.Try(() => change(Path.Combine(state, "gaps", kind, Shorten(file))));
    }

    private static string Shorten(string text) => text.Substring(0, Math.Min(text.Length, LongestFileName));
}
