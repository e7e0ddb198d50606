using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>Runs cmdlets of FailoverClusters, without importing that module into the session of the script.</summary>
internal static class Cmdlets
{
    internal static string NameOf(Type cmdlet)
    {
        var name = (CmdletAttribute)Attribute.GetCustomAttribute(cmdlet, typeof(CmdletAttribute));
        return $"{name.VerbName}-{name.NounName}";
    }

    internal static IEnumerable<PSObject> Run<T>(params (string Name, object? Value)[] parameters) where T : ClusterCommand
    {
        using var shell = System.Management.Automation.PowerShell.Create(RunspaceMode.CurrentRunspace);
        shell.AddCommand(new CmdletInfo(NameOf(typeof(T)), typeof(T))).AddParameter("ErrorAction", "Continue");
        foreach (var (parameter, value) in parameters) shell.AddParameter(parameter, value);
        var results = shell.Invoke();
        if (shell.Streams.Error.FirstOrDefault() is not ErrorRecord error) return results;
        var code = unchecked((uint)((error.Exception as ClusterCmdletException)?.ErrorCode ?? 0));
        throw new CimException(CimStatus.Failed, error.ToString(), code);
    }
}
