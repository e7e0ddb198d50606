using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Reflection;

namespace Microsoft.FailoverClusters.PowerShell.Startup;

/// <summary>Lets us see the arguments of PowerShell's own cmdlets, in all runspaces of the process.</summary>
internal static class ParameterChecks
{
    private const BindingFlags AnyMember = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>Adds a check to those of the parameters that exist, in place of an earlier one of its type. It uses internals of PowerShell.</summary>
    internal static void Add(CmdletInfo cmdlet, ValidateArgumentsAttribute check, params string[] names)
    {
        static object Member(object owner, string name) => owner.GetType().GetProperty(name, AnyMember).GetValue(owner);
        var parameters = (IDictionary)Member(Member(Member(cmdlet, "CommandMetadata"), "StaticCommandParameterMetadata"), "BindableParameters");
        lock (parameters)
        {
            foreach (var parameter in names.Where(parameters.Contains).Select(name => Member(parameters[name], "Parameter")))
            {
                var field = parameter.GetType().GetFields(AnyMember)
                    .Single(each => typeof(IEnumerable<ValidateArgumentsAttribute>).IsAssignableFrom(each.FieldType));
                var checks = (field.GetValue(parameter) as IEnumerable<ValidateArgumentsAttribute> ?? [])
                    .Where(each => each.GetType() != check.GetType()).Append(check);
                field.SetValue(parameter, LanguagePrimitives.ConvertTo(checks.ToArray(), field.FieldType, CultureInfo.InvariantCulture));
            }
        }
    }
}
