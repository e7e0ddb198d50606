using System;
using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Checks for null and empty arguments, as parameters.tsv specifies. Otherwise an unset variable would count as an omitted parameter, and
/// select the local node, the local cluster or all objects.
/// </summary>
internal static class ArgumentChecks
{
    private const char NotNull = '~';
    private const char NotEmpty = '+';

    private static readonly ConcurrentDictionary<string, string[]> Rows = new();

    /// <summary>Returns the error for the cmdlet's first null or empty argument that must be rejected, or null if there is none.</summary>
    internal static ErrorRecord? Refusal(PSCmdlet command)
    {
        foreach (var argument in command.MyInvocation.BoundParameters)
        {
            var values = Flatten(argument.Value);
            if (values.Count > 0 && !values.Exists(value => value is null or "")) continue;

            // Take the cmdlet's name from its attribute, because MyInvocation's name includes any Import-Module -Prefix.
            var declared = command.GetType().GetCustomAttributes(inherit: false).OfType<CmdletAttribute>().First();
            var cmdlet = $"{declared.VerbName}-{declared.NounName}";
            var entry = Array.Find(Rows.GetOrAdd(cmdlet, ReadRow), each => each.StartsWith(argument.Key + ":", StringComparison.Ordinal)) ?? "";
            var fault = entry.Contains(NotEmpty) ? "null or empty" : entry.Contains(NotNull) && values.Contains(null) ? "null" : null;
            if (fault is null) continue;

            var message = $"Cannot validate argument on parameter '{argument.Key}'. The argument is {fault}. Give -{argument.Key} a value, or omit it.";
            return new ErrorRecord(new ParameterBindingException(message), "ParameterArgumentValidationError", ErrorCategory.InvalidData, null);
        }

        return null;
    }

    /// <summary>
    /// Records a warning for the test if -CimSession or -ComputerName is null or empty, as after a failed New-CimSession. This only warns,
    /// because Windows is not known to reject this for every command.
    /// </summary>
    internal static void NoteNullComputer(string command, InvocationInfo call)
    {
        foreach (var name in (string[])["CimSession", "ComputerName"])
        {
            if (call.BoundParameters.TryGetValue(name, out var given) && Flatten(given) is var values &&
                (values.Count == 0 || values.Exists(value => value is null or "")))
            {
                Gaps.NoteMissing($"{command} -{name} $null");
            }
        }
    }

    private static List<object?> Flatten(object? argument) => argument switch
    {
        PSObject { BaseObject: not PSCustomObject } wrapped => Flatten(wrapped.BaseObject),
        IList list => list.Cast<object?>().Select(each => each is PSObject wrapped ? wrapped.BaseObject : each).ToList(),
        _ => [argument],
    };

    private static string[] ReadRow(string cmdlet)
    {
        using var table = new StreamReader(typeof(ArgumentChecks).Assembly.GetManifestResourceStream("parameters.tsv"));
        while (table.ReadLine()?.Split('\t') is { } columns)
        {
            if (columns[0] == cmdlet) return columns[1].Split(' ');
        }

        return [];
    }
}
