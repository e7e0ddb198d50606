// A .NET Framework program for Any CPU. It succeeds if it runs as a 64-bit process and finds the cluster C1.
using System;
using System.Runtime.InteropServices;

static class Clusapi
{
    [DllImport("ClusApi.dll", CharSet = CharSet.Unicode, SetLastError = true)]
    static extern IntPtr OpenCluster(string name);

    static int Main()
    {
        var isOpen = OpenCluster("C1") != IntPtr.Zero;
        var error = Marshal.GetLastWin32Error();
        Console.WriteLine($"{IntPtr.Size * 8}-bit process: " + (isOpen ? "C1 is open" : $"error {error}"));
        return isOpen && Environment.Is64BitProcess ? 0 : 1;
    }
}
