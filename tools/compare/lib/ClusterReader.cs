// Reads a cluster through whichever clusapi.dll the process loads. Every handle has read access only.
// Windows PowerShell compiles this file, so it is C# 5.
using System;
using System.Collections.Generic;
using System.ComponentModel;
using System.IO;
using System.Linq;
using System.Runtime.InteropServices;
using System.Text;

namespace ClusapiCompare
{
    public sealed class Member
    {
        public string Name;
        public string Format;
        public object Value;
    }

    public sealed class ClusterReader : IDisposable
    {
        const string Dll = "clusapi";
        const uint GenericRead = 0x80000000;
        const int MoreData = 234, NoMoreItems = 259;
        const int Characteristics = 0x5, Flags = 0x9, ResourceType = 0x2D;
        const int ReadOnlyCommon = 0x55, Common = 0x59, ReadOnlyPrivate = 0x7D, Private = 0x81;

        enum Format { Binary = 1, Dword, Sz, ExpandSz, MultiSz, ULarge, Long, ExpandedSz, SecurityDescriptor, Large, Word, FileTime }

        delegate IntPtr OpenFunction(IntPtr cluster, string name, uint access, out uint granted);
        delegate int ControlFunction(IntPtr handle, IntPtr host, int code, byte[] input, int inputSize, byte[] output, int size, out int needed);

        sealed class Kind
        {
            public int Number;   // the CLUSTER_CONTROL_OBJECT value in this kind's control codes
            public int[] Lists;  // the CLUSTER_ENUM values that enumerate objects of this kind
            public OpenFunction Open;
            public Func<IntPtr, bool> Close;
            public ControlFunction Control;
            public Func<IntPtr, Member[]> State;
        }

        static readonly Dictionary<string, Kind> Kinds = new Dictionary<string, Kind>
        {
            { "cluster", new Kind { Number = 7, Control = ClusterControl } },
            { "type", new Kind { Number = 2, Lists = new[] { 0x2 } } },
            { "node", new Kind {
                Number = 4, Lists = new[] { 0x1 }, Open = OpenClusterNodeEx, Close = CloseClusterNode,
                Control = ClusterNodeControl, State = handle => State(GetClusterNodeState(handle)) } },
            { "group", new Kind {
                Number = 3, Lists = new[] { 0x8 }, Open = OpenClusterGroupEx, Close = CloseClusterGroup,
                Control = ClusterGroupControl, State = GroupState } },
            { "resource", new Kind {
                Number = 1, Lists = new[] { 0x4, 0x40000000 }, Open = OpenClusterResourceEx, Close = CloseClusterResource,
                Control = ClusterResourceControl, State = ResourceState } },
            { "network", new Kind {
                Number = 5, Lists = new[] { 0x10 }, Open = OpenClusterNetworkEx, Close = CloseClusterNetwork,
                Control = ClusterNetworkControl, State = handle => State(GetClusterNetworkState(handle)) } },
            { "interface", new Kind {
                Number = 6, Lists = new[] { 0x20 }, Open = OpenClusterNetInterfaceEx, Close = CloseClusterNetInterface,
                Control = ClusterNetInterfaceControl, State = handle => State(GetClusterNetInterfaceState(handle)) } },
        };

        readonly IntPtr cluster;

        public ClusterReader(string name)
        {
            uint granted;
            cluster = Valid(OpenClusterEx(string.IsNullOrEmpty(name) ? null : name, GenericRead, out granted));
        }

        public void Dispose() { CloseCluster(cluster); }

        public string[] List(string kind)
        {
            return kind == "cluster" ? new[] { "" } : Kinds[kind].Lists.SelectMany(Enumerate).Distinct().ToArray();
        }

        public string TypeOf(string resource) { return Text(Control(Kinds["resource"], resource, ResourceType)); }

        public Member[] ReadPrivate(string resource) { return Properties(Kinds["resource"], resource, ReadOnlyPrivate, Private).ToArray(); }

        public Member[] ReadCommon(string kindName, string name)
        {
            Kind kind = Kinds[kindName];
            List<Member> members = Properties(kind, name, ReadOnlyCommon, Common);
            if (kind.State != null) members.AddRange(WithHandle(kind, name, kind.State));
            if (kindName == "resource")
            {
                members.Add(new Member { Name = "Characteristics", Value = Decode(Format.Dword, Control(kind, name, Characteristics)) });
                members.Add(new Member { Name = "Flags", Value = Decode(Format.Dword, Control(kind, name, Flags)) });
            }
            return members.ToArray();
        }

        internal static IntPtr Valid(IntPtr handle)
        {
            if (handle == IntPtr.Zero) throw new Win32Exception(Marshal.GetLastWin32Error());
            return handle;
        }

        internal static void Check(int status)
        {
            if (status != 0) throw new Win32Exception(status);
        }

        IEnumerable<string> Enumerate(int list)
        {
            IntPtr items = Valid(ClusterOpenEnum(cluster, list));
            try
            {
                var name = new StringBuilder(short.MaxValue);
                for (int index = 0; ; index++)
                {
                    int type, length = name.Capacity;
                    int status = ClusterEnum(items, index, out type, name, ref length);
                    if (status == NoMoreItems) yield break;
                    Check(status);
                    yield return name.ToString();
                    name.EnsureCapacity(short.MaxValue);
                }
            }
            finally { ClusterCloseEnum(items); }
        }

        T WithHandle<T>(Kind kind, string name, Func<IntPtr, T> read)
        {
            if (kind.Open == null) return read(cluster);
            uint granted;
            IntPtr handle = Valid(kind.Open(cluster, name, GenericRead, out granted));
            try { return read(handle); }
            finally { kind.Close(handle); }
        }

        byte[] Control(Kind kind, string name, int function)
        {
            int code = kind.Number << 24 | function;
            return WithHandle(kind, name, handle =>
            {
                for (int size = 4096; ; )
                {
                    var output = new byte[size];
                    int status = kind.Control == null
                        ? ClusterResourceTypeControl(handle, name, IntPtr.Zero, code, null, 0, output, size, out size)
                        : kind.Control(handle, IntPtr.Zero, code, null, 0, output, size, out size);
                    if (status == MoreData && size > output.Length) continue;
                    Check(status);
                    Array.Resize(ref output, size);
                    return output;
                }
            });
        }

        List<Member> Properties(Kind kind, string name, int readOnly, int writable)
        {
            return Parse(Control(kind, name, readOnly), "read-only ").Concat(Parse(Control(kind, name, writable), "")).ToList();
        }

        // Parses a property list. Each property has a name, one or more values and an end mark; only the first value is returned.
        static IEnumerable<Member> Parse(byte[] list, string access)
        {
            var reader = new BinaryReader(new MemoryStream(list));
            for (int left = list.Length == 0 ? 0 : reader.ReadInt32(); left > 0; left--)
            {
                reader.ReadInt32();
                string name = Text(ReadPadded(reader));
                var format = (Format)(reader.ReadInt32() & 0xFFFF);
                yield return new Member { Name = name, Format = access + format, Value = Decode(format, ReadPadded(reader)) };
                while (reader.ReadInt32() != 0) ReadPadded(reader);
            }
        }

        static byte[] ReadPadded(BinaryReader reader)
        {
            byte[] data = reader.ReadBytes(reader.ReadInt32());
            reader.ReadBytes(-data.Length & 3);
            return data;
        }

        static string Text(byte[] data) { return Encoding.Unicode.GetString(data).TrimEnd('\0'); }

        static object Decode(Format format, byte[] data)
        {
            switch (format)
            {
                case Format.Word: return BitConverter.ToUInt16(data, 0);
                case Format.Dword: return BitConverter.ToUInt32(data, 0);
                case Format.Long: return BitConverter.ToInt32(data, 0);
                case Format.ULarge: return BitConverter.ToUInt64(data, 0);
                case Format.Large: return BitConverter.ToInt64(data, 0);
                case Format.Sz: case Format.ExpandSz: case Format.ExpandedSz: return Text(data);
                case Format.MultiSz: return Text(data).Split(new[] { '\0' }, StringSplitOptions.RemoveEmptyEntries);
                default: return data;
            }
        }

        static Member[] State(int state)
        {
            if (state == -1) throw new InvalidOperationException("Cannot read the state of an object.");
            return new[] { new Member { Name = "State", Value = state } };
        }

        static Member[] GroupState(IntPtr handle)
        {
            var node = new StringBuilder(256);
            int length = node.Capacity;
            Member state = State(GetClusterGroupState(handle, node, ref length))[0];
            return new[] { state, new Member { Name = "OwnerNode", Value = node.ToString() } };
        }

        static Member[] ResourceState(IntPtr handle)
        {
            return State(GetClusterResourceState(handle, IntPtr.Zero, IntPtr.Zero, IntPtr.Zero, IntPtr.Zero));
        }

        [DllImport(Dll, CharSet = CharSet.Unicode, SetLastError = true)]
        static extern IntPtr OpenClusterEx(string name, uint access, out uint granted);
        [DllImport(Dll)] static extern bool CloseCluster(IntPtr cluster);
        [DllImport(Dll, SetLastError = true)] static extern IntPtr ClusterOpenEnum(IntPtr cluster, int types);
        [DllImport(Dll, CharSet = CharSet.Unicode)]
        static extern int ClusterEnum(IntPtr items, int index, out int type, StringBuilder name, ref int length);
        [DllImport(Dll)] static extern int ClusterCloseEnum(IntPtr items);
        [DllImport(Dll)]
        static extern int ClusterControl(IntPtr handle, IntPtr host, int code, byte[] input, int inputSize, [Out] byte[] output, int size, out int needed);
        [DllImport(Dll, CharSet = CharSet.Unicode)]
        static extern int ClusterResourceTypeControl(
            IntPtr cluster, string type, IntPtr host, int code, byte[] input, int inputSize, [Out] byte[] output, int size, out int needed);

        [DllImport(Dll, CharSet = CharSet.Unicode, SetLastError = true)]
        static extern IntPtr OpenClusterNodeEx(IntPtr cluster, string name, uint access, out uint granted);
        [DllImport(Dll)] static extern bool CloseClusterNode(IntPtr handle);
        [DllImport(Dll)]
        static extern int ClusterNodeControl(IntPtr handle, IntPtr host, int code, byte[] input, int inputSize, [Out] byte[] output, int size, out int needed);
        [DllImport(Dll)] static extern int GetClusterNodeState(IntPtr handle);

        [DllImport(Dll, CharSet = CharSet.Unicode, SetLastError = true)]
        static extern IntPtr OpenClusterGroupEx(IntPtr cluster, string name, uint access, out uint granted);
        [DllImport(Dll)] static extern bool CloseClusterGroup(IntPtr handle);
        [DllImport(Dll)]
        static extern int ClusterGroupControl(IntPtr handle, IntPtr host, int code, byte[] input, int inputSize, [Out] byte[] output, int size, out int needed);
        [DllImport(Dll, CharSet = CharSet.Unicode)]
        static extern int GetClusterGroupState(IntPtr handle, StringBuilder node, ref int nodeLength);

        [DllImport(Dll, CharSet = CharSet.Unicode, SetLastError = true)]
        static extern IntPtr OpenClusterResourceEx(IntPtr cluster, string name, uint access, out uint granted);
        [DllImport(Dll)] static extern bool CloseClusterResource(IntPtr handle);
        [DllImport(Dll)]
        static extern int ClusterResourceControl(IntPtr handle, IntPtr host, int code, byte[] input, int inputSize, [Out] byte[] output, int size, out int needed);
        [DllImport(Dll)]
        static extern int GetClusterResourceState(IntPtr handle, IntPtr node, IntPtr nodeLength, IntPtr group, IntPtr groupLength);

        [DllImport(Dll, CharSet = CharSet.Unicode, SetLastError = true)]
        static extern IntPtr OpenClusterNetworkEx(IntPtr cluster, string name, uint access, out uint granted);
        [DllImport(Dll)] static extern bool CloseClusterNetwork(IntPtr handle);
        [DllImport(Dll)]
        static extern int ClusterNetworkControl(IntPtr handle, IntPtr host, int code, byte[] input, int inputSize, [Out] byte[] output, int size, out int needed);
        [DllImport(Dll)] static extern int GetClusterNetworkState(IntPtr handle);

        [DllImport(Dll, CharSet = CharSet.Unicode, SetLastError = true)]
        static extern IntPtr OpenClusterNetInterfaceEx(IntPtr cluster, string name, uint access, out uint granted);
        [DllImport(Dll)] static extern bool CloseClusterNetInterface(IntPtr handle);
        [DllImport(Dll)]
        static extern int ClusterNetInterfaceControl(IntPtr handle, IntPtr host, int code, byte[] input, int inputSize, [Out] byte[] output, int size, out int needed);
        [DllImport(Dll)] static extern int GetClusterNetInterfaceState(IntPtr handle);
    }
}
