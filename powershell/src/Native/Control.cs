using System;
using System.Linq;
using System.Text;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The object type in the high byte of a control code (CLUSTER_CONTROL_OBJECT).</summary>
internal enum ControlObject
{
    Resource = 1,
    ResourceType = 2,
    Group = 3,
    Node = 4,
    Network = 5,
    NetworkInterface = 6,
    Cluster = 7,
    GroupSet = 8,
    AffinityRule = 9,
}

/// <summary>A cluster object that accepts control codes.</summary>
internal interface IControlled : IDisposable
{
    ControlObject Object { get; }

    uint Send(uint code, byte[]? input, byte[]? output, out uint returned);
}

/// <summary>The CLCTL_ control codes, which lack the object type, and helpers that add the type and send a code.</summary>
internal static class Control
{
    internal const uint GetCharacteristics = 0x00000005;
    internal const uint GetFlags = 0x00000009;
    internal const uint GetClassInfo = 0x0000000D;
    internal const uint GetName = 0x00000029;
    internal const uint GetNetwork = 0x00000035;
    internal const uint GetId = 0x00000039;
    internal const uint GetFullName = 0x0000003D;
    internal const uint Shutdown = 0x0000004D;
    internal const uint GetFixedCommonProperties = 0x00000055;
    internal const uint GetCommonProperties = 0x00000059;
    internal const uint SetCommonProperties = 0x0040005E;
    internal const uint GetFixedPrivateProperties = 0x0000007D;
    internal const uint GetPrivateProperties = 0x00000081;
    internal const uint SetPrivateProperties = 0x00400086;
    internal const uint RegisterDnsRecords = 0x00000172;
    internal const uint GetDiskInfo = 0x000001F1;
    internal const uint GetAvailableDisks = 0x000001F5;
    internal const uint GetAvailableDisksByFlags = 0x00001FE1;
    internal const uint SetMaintenanceMode = 0x004001E6;
    internal const uint GetSharedVolumeInfo = 0x00000225;
    internal const uint EnableDirectIo = 0x0040028A;
    internal const uint DisableDirectIo = 0x0040028E;
    internal const uint SetVolumeMaintenance = 0x00400296;
    internal const uint IsSharedVolume = 0x000002A5;
    internal const uint GetSharedVolumeNames = 0x0000029D;
    internal const uint RenameSharedVolume = 0x00002DD6;
    internal const uint AddRegistryCheckpoint = 0x004000A2;
    internal const uint DeleteRegistryCheckpoint = 0x004000A6;
    internal const uint GetRegistryCheckpoints = 0x000000A9;
    internal const uint AddCryptoCheckpoint = 0x004000AE;
    internal const uint DeleteCryptoCheckpoint = 0x004000B2;
    internal const uint GetCryptoCheckpoints = 0x000000B5;
    internal const uint RenewLease = 0x004001BE;
    internal const uint ReleaseLease = 0x004001C2;
    internal const uint GetGroups = 0x00002D71;
    internal const uint GetProviderSets = 0x00002D79;
    internal const uint GetAffinityRuleNames = 0x00002DDD;

    /// <summary>A complete control code, unlike the others: it is sent to a group, but its object type is that of a group set.</summary>
    internal const uint GetProviderSetsOfGroup = 0x08002D81;

    private const int ObjectShift = 24;

    /// <summary>Sends a control code, and returns its output buffer. Throws if the call fails.</summary>
    internal static byte[] Ask(this IControlled target, uint function, byte[]? input = null)
    {
        var code = function >> ObjectShift != 0 ? function : ((uint)target.Object << ObjectShift) | function;
        var output = new byte[2048];
        for (; ; )
        {
            var status = target.Send(code, input, output, out var returned);
            if (status == Win32.MoreData && returned > output.Length)
            {
                output = new byte[returned];
                continue;
            }

            Win32.Check(status);
            Array.Resize(ref output, (int)returned);
            return output;
        }
    }

    /// <summary>Sends a control code that has no output, and returns the Win32 result without throwing.</summary>
    internal static uint Tell(this IControlled target, uint function, byte[]? input = null) =>
        target.Send(((uint)target.Object << ObjectShift) | function, input, null, out _);

    internal static string AskText(this IControlled target, uint function) => Text(target.Ask(function));

    internal static string[] AskTexts(this IControlled target, uint function)
    {
        var answer = target.Ask(function);
        return PropertyList.ReadTexts(answer, 0, answer.Length).Cast<string>().ToArray();
    }

    internal static uint AskNumber(this IControlled target, uint function)
    {
        var answer = target.Ask(function);
        return answer.Length >= sizeof(uint) ? BitConverter.ToUInt32(answer, 0) : 0;
    }

    /// <summary>Decodes a UTF-16 string from a buffer, up to the first null character.</summary>
    internal static string Text(byte[] data, int offset = 0, int? size = null)
    {
        var text = Encoding.Unicode.GetString(data, offset, (size ?? data.Length - offset) & ~1);
        var end = text.IndexOf('\0');
        return end < 0 ? text : text.Substring(0, end);
    }

    /// <summary>Encodes a string as null-terminated UTF-16.</summary>
    internal static byte[] Bytes(string text) => Encoding.Unicode.GetBytes(text + "\0");
}
