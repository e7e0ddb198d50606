using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Changes of the cluster registry that happen together or not at all. Values belong to the key that was named last.</summary>
internal sealed class RegistryBatch
{
    // CLUSTER_REG_COMMAND
    private const int SetValue = 1;
    private const int CreateKey = 2;
    private const int DeleteKey = 3;
    private const int NotExists = 12;
    private const int IsEqual = 13;

    private const uint TextType = 1;
    private const uint NumberType = 4;
    private const uint TextsType = 7;

    private readonly List<(int Command, string Name, uint Type, byte[]? Data)> commands = new List<(int, string, uint, byte[]?)>();

    internal void Key(string path) => commands.Add((CreateKey, path, 0, null));

    internal void Delete(string path) => commands.Add((DeleteKey, path, 0, null));

    internal void Set(string name, string text) => commands.Add((SetValue, name, TextType, Control.Bytes(text)));

    internal void Set(string name, uint number) => commands.Add((SetValue, name, NumberType, BitConverter.GetBytes(number)));

    internal void Set(string name, IEnumerable<string> texts) =>
        commands.Add((SetValue, name, TextsType, Control.Bytes(string.Concat(texts.Select(text => text + "\0")))));

    /// <summary>Makes it a condition that a value is this number, or is missing.</summary>
    internal void Expect(string name, uint? number) =>
        commands.Add(number is { } value ? (IsEqual, name, NumberType, BitConverter.GetBytes(value)) : (NotExists, name, 0, null));

    /// <summary>Returns false if a condition does not hold.</summary>
    internal bool Commit(RegistryKey key)
    {
        Win32.Check((uint)ClusApi.ClusterRegCreateBatch(key.Handle, out var batch));
        try
        {
            foreach (var (command, name, type, data) in commands)
            {
                Win32.Check((uint)ClusApi.ClusterRegBatchAddCommand(batch, command, name, type, data, (uint)(data?.Length ?? 0)));
            }
        }
        catch (Win32Failure)
        {
            _ = ClusApi.ClusterRegCloseBatch(batch, 0, out _);
            throw;
        }

        var status = (uint)ClusApi.ClusterRegCloseBatch(batch, 1, out var failed);
        if (status != Win32.Success && failed >= 0 && failed < commands.Count && commands[failed].Command is IsEqual or NotExists) return false;
        Win32.Check(status);
        return true;
    }
}
