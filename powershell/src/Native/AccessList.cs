using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Parses the DACL of a security descriptor, because .NET's own classes for that work only on Windows.</summary>
internal static class AccessList
{
    private const int ListOffsetAt = 16;
    private const int HeaderSize = 8;
    private const byte Allowed = 0;
    private const byte Denied = 1;

    /// <summary>Returns the allow and deny entries in the DACL of a self-relative security descriptor.</summary>
    internal static IEnumerable<(ClusterAccessControlType Type, uint Mask, string Sid)> Read(byte[] descriptor)
    {
        var list = descriptor.Length < ListOffsetAt + sizeof(int) ? 0 : BitConverter.ToInt32(descriptor, ListOffsetAt);
        if (list == 0) yield break;
        var count = BitConverter.ToUInt16(descriptor, list + 4);
        for (int index = 0, at = list + HeaderSize; index < count; ++index, at += BitConverter.ToUInt16(descriptor, at + 2))
        {
            if (descriptor[at] is not (Allowed or Denied)) continue;
            yield return ((ClusterAccessControlType)descriptor[at], BitConverter.ToUInt32(descriptor, at + 4), Sid(descriptor, at + HeaderSize));
        }
    }

    // Formats a binary SID as a string. The layout is: revision, subauthority count, six-byte big-endian authority, and subauthorities.
    private static string Sid(byte[] data, int at)
    {
        var authority = data.Skip(at + 2).Take(6).Aggregate(0L, (value, next) => (value << 8) | next);
        var parts = Enumerable.Range(0, data[at + 1]).Select(part => BitConverter.ToUInt32(data, at + 8 + (4 * part)));
        return $"S-{data[at]}-{string.Join("-", parts.Select(part => (long)part).Prepend(authority))}";
    }
}
