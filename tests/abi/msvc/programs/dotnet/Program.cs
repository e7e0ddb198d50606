// Throws from the progress callback of CreateCluster, and prints the result of each call.
using System;
using System.Runtime.InteropServices;

static class Program
{
    delegate bool Progress(nint argument, int phase, int type, int severity, int percent, nint name, int status);

    [DllImport("clusapi.dll", SetLastError = true)]
    static extern nint CreateCluster(nint[] config, Progress callback, nint argument);

    static void Create(string label, Action halfway)
    {
        nint nodes = Marshal.AllocHGlobal(nint.Size);
        Marshal.WriteIntPtr(nodes, Marshal.StringToHGlobalUni("N1"));
        nint[] config = { 0x0600, Marshal.StringToHGlobalUni("C1"), 1, nodes, 0, 0, 0 }; // CREATE_CLUSTER_CONFIG
        nint cluster = CreateCluster(config, (_, _, _, _, percent, _, _) =>
        {
            if (percent >= 50) halfway();
            return true;
        }, 0);
        Console.WriteLine($"{label}: {(cluster == 0 ? Marshal.GetLastWin32Error() : 0)}");
        GC.Collect(); // walks the stack, which fails if the runtime has lost track of it
    }

    static void Main(string[] arguments)
    {
        string missing = null;
        Create("throw", () => throw new OperationCanceledException());
        Create("null", () => Console.WriteLine(missing.Length));
        Create("divide", () => Console.WriteLine(1 / arguments.Length));
        Create("none", () => { });
    }
}
