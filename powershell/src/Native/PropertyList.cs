using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>One decoded value from a cluster property list, with its CLUSTER_PROPERTY_FORMAT.</summary>
internal readonly struct Property
{
    internal Property(ClusterParameterType format, object value, bool isReadOnly)
    {
        Format = format;
        Value = value;
        IsReadOnly = isReadOnly;
    }

    internal ClusterParameterType Format { get; }

    internal object Value { get; }

    internal bool IsReadOnly { get; }
}

/// <summary>
/// Parses and builds the binary property lists of control codes: a count, and then each property's name, values and end mark.
/// </summary>
internal static class PropertyList
{
    private const uint NameSyntax = 0x00040003;
    private const uint ValueSyntax = 0x00010000;
    private static readonly char[] Terminator = { '\0' };

    /// <summary>
    /// Parses a property list into <paramref name="properties"/>. If a property has several values, only the first is kept.
    /// </summary>
    internal static void Read(byte[] list, bool isReadOnly, IDictionary<string, Property> properties)
    {
        if (list.Length < sizeof(uint)) return;
        var at = sizeof(uint);
        for (var left = BitConverter.ToUInt32(list, 0); left > 0; --left)
        {
            var (_, nameStart, nameSize) = Part(list, ref at);
            var name = Control.Text(list, nameStart, nameSize);
            var first = true;
            while (BitConverter.ToUInt32(list, at) != 0)
            {
                var (syntax, start, size) = Part(list, ref at);
                if (first) properties[name] = ReadValue((ClusterParameterType)(syntax & 0xFFFF), list, start, size, isReadOnly);
                first = false;
            }

            at += sizeof(uint);
        }
    }

    /// <summary>Returns the syntax, offset and size of each entry in a CLUSPROP value list.</summary>
    internal static List<(uint Syntax, int Start, int Size)> Values(byte[] list)
    {
        var values = new List<(uint Syntax, int Start, int Size)>();
        for (var at = 0; at + sizeof(uint) <= list.Length && BitConverter.ToUInt32(list, at) != 0;) values.Add(Part(list, ref at));
        return values;
    }

    /// <summary>Builds a binary property list. A null value is written with length zero, which deletes the property.</summary>
    internal static byte[] Write(IReadOnlyCollection<(string Name, ClusterParameterType Format, object? Value)> properties)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        writer.Write(properties.Count);
        foreach (var (name, format, value) in properties)
        {
            WritePart(writer, NameSyntax, Control.Bytes(name));
            WritePart(writer, ValueSyntax | (uint)format, value is null ? Array.Empty<byte>() : Encode(format, value));
            writer.Write(0);
        }

        writer.Flush();
        return stream.ToArray();
    }

    /// <summary>Infers a property's format from the .NET type of its value.</summary>
    internal static ClusterParameterType FormatOf(object? value)
    {
        switch (value is PSObject wrapped ? wrapped.BaseObject : value)
        {
            case byte[] _: return ClusterParameterType.ByteArray;
            case ulong _: return ClusterParameterType.UInt64;
            case long _: return ClusterParameterType.Int64;
            case DateTime _: return ClusterParameterType.DateTime;
            case int _: case uint _: case short _: case ushort _: case byte _: case bool _: case Enum _: return ClusterParameterType.UInt32;
            case StringCollection _: case string[] _: case object[] _: return ClusterParameterType.StringCollection;
            default: return ClusterParameterType.String;
        }
    }

    private static (uint Syntax, int Start, int Size) Part(byte[] list, ref int at)
    {
        var syntax = BitConverter.ToUInt32(list, at);
        var size = BitConverter.ToInt32(list, at + sizeof(uint));
        var start = at + (2 * sizeof(uint));
        at = start + ((size + 3) & ~3);
        return (syntax, start, size);
    }

    private static void WritePart(BinaryWriter writer, uint syntax, byte[] data)
    {
        writer.Write(syntax);
        writer.Write(data.Length);
        writer.Write(data);
        writer.Write(new byte[-data.Length & 3]);
    }

    private static Property ReadValue(ClusterParameterType format, byte[] data, int start, int size, bool isReadOnly) =>
        new Property(format, Decode(format, data, start, size), isReadOnly);

    private static object Decode(ClusterParameterType format, byte[] data, int start, int size)
    {
        switch (format)
        {
            case ClusterParameterType.UInt32 when size >= sizeof(uint): return BitConverter.ToUInt32(data, start);
            case ClusterParameterType.Int32 when size >= sizeof(int): return BitConverter.ToInt32(data, start);
            case ClusterParameterType.UInt64 when size >= sizeof(ulong): return BitConverter.ToUInt64(data, start);
            case ClusterParameterType.Int64 when size >= sizeof(long): return BitConverter.ToInt64(data, start);
            case ClusterParameterType.UInt16 when size >= sizeof(ushort): return BitConverter.ToUInt16(data, start);
            case ClusterParameterType.DateTime when size >= sizeof(long): return ReadTime(BitConverter.ToInt64(data, start));
            case ClusterParameterType.String:
            case ClusterParameterType.ExpandString:
            case ClusterParameterType.ExpandedString: return Control.Text(data, start, size);
            case ClusterParameterType.StringCollection: return ReadTexts(data, start, size);
            default: return data.Skip(start).Take(size).ToArray();
        }
    }

    private static DateTime ReadTime(long time) =>
        time > 0 && time <= DateTime.MaxValue.ToFileTimeUtc() ? DateTime.FromFileTimeUtc(time) : DateTime.MinValue;

    internal static StringCollection ReadTexts(byte[] data, int start, int size)
    {
        var texts = new StringCollection();
        texts.AddRange(Encoding.Unicode.GetString(data, start, size & ~1).Split(Terminator, StringSplitOptions.RemoveEmptyEntries));
        return texts;
    }

    /// <summary>
    /// Encodes a value in a property format. Values of other types, such as numeric strings, are converted by PowerShell's rules.
    /// </summary>
    private static byte[] Encode(ClusterParameterType format, object value)
    {
        switch (format)
        {
            case ClusterParameterType.UInt32: return BitConverter.GetBytes(ToUInt32(value));
            case ClusterParameterType.Int32: return BitConverter.GetBytes(LanguagePrimitives.ConvertTo<int>(value));
            case ClusterParameterType.UInt64: return BitConverter.GetBytes(LanguagePrimitives.ConvertTo<ulong>(value));
            case ClusterParameterType.Int64: return BitConverter.GetBytes(LanguagePrimitives.ConvertTo<long>(value));
            case ClusterParameterType.UInt16: return BitConverter.GetBytes(LanguagePrimitives.ConvertTo<ushort>(value));
            case ClusterParameterType.DateTime:
                var time = LanguagePrimitives.ConvertTo<DateTime>(value);
                return BitConverter.GetBytes(time == DateTime.MinValue ? 0 : time.ToFileTimeUtc());
            case ClusterParameterType.String:
            case ClusterParameterType.ExpandString:
            case ClusterParameterType.ExpandedString: return Control.Bytes(LanguagePrimitives.ConvertTo<string>(value));
            case ClusterParameterType.StringCollection:
                return Control.Bytes(string.Concat(LanguagePrimitives.ConvertTo<string[]>(value).Where(text => text.Length > 0).Select(text => text + "\0")));
            default: return LanguagePrimitives.ConvertTo<byte[]>(value);
        }
    }

    // Converts a value to a DWORD. Negative numbers wrap around, so -1 becomes 4294967295, and $true becomes 1.
    private static uint ToUInt32(object value)
    {
        var number = LanguagePrimitives.ConvertTo<long>(value);
        return number < 0 && number >= int.MinValue ? unchecked((uint)number) : LanguagePrimitives.ConvertTo<uint>(number);
    }
}
