using System;
using System.Collections;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Runtime.InteropServices;
using System.Text;
using System.Threading;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>
/// Calls the native library that implements the root\MSCluster WMI namespace. management/cim/requests.cpp defines the operations.
/// </summary>
internal static class Engine
{
    private const string Name = "clusapi-cim";

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int IsCancelled();

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate void TakeReply(IntPtr utf8, int size);

    /// <summary>
    /// Sends a request, such as "query" or "invoke", to the native CIM library, and returns the reply. Null arguments are omitted.
    /// </summary>
    internal static Reply Request(string operation, Source source, (string Name, object? Value)[] arguments, CancellationToken stop = default)
    {
        var members = arguments.Where(each => each.Value != null).Select(each => $",{Json.Write(each.Name)}:{Json.Write(each.Value)}");
        byte[]? reply = null;
        Library.Prepare();
        ClusapiCimRequest(
            Library.Utf8($"{{\"operation\":{Json.Write(operation)}{string.Concat(members)}}}"),
            () => stop.IsCancellationRequested ? 1 : 0,
            (utf8, size) => reply = Items.Bytes(utf8, (uint)size));
        if (stop.IsCancellationRequested) throw new PipelineStoppedException();
        return new Reply(Json.Read(Encoding.UTF8.GetString(reply ?? throw new InsufficientMemoryException())), source);
    }

    /// <summary>Converts a CIM method's arguments to [name, value] pairs, with plain values that can be sent as JSON.</summary>
    internal static object?[][] Pairs(IDictionary? values) =>
        values?.Keys.Cast<object>().Select(name => new[] { name.ToString(), Plain(values[name]) }).ToArray() ?? [];

    private static object? Plain(object? value) => (value is PSObject wrapped ? wrapped.BaseObject : value) switch
    {
        var same when same is null or string or bool or int or uint or ushort or long => same,
        Instance instance => instance.Row.Path,
        SwitchParameter flag => flag.IsPresent,
        IConvertible number when number is Enum or (double and > int.MinValue and < uint.MaxValue) => number.ToInt64(CultureInfo.InvariantCulture),
        IEnumerable items => items.Cast<object?>().Select(item => $"{item}").ToArray(),
        _ => LanguagePrimitives.ConvertTo<string>(value),
    };

    [DllImport(Name, CallingConvention = CallingConvention.Cdecl)]
    private static extern void ClusapiCimRequest(byte[] request, IsCancelled isCancelled, TakeReply take);
}
