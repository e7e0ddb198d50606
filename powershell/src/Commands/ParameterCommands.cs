using System;
using System.Collections;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet(VerbsCommon.Get, "ClusterParameter")]
[OutputType(typeof(ClusterParameter))]
public sealed class GetParameterCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public StringCollection? Name { get; set; }

    private protected override void Process(ClusterObject? input) => base.Process(input ?? throw Errors.NoObject());

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        using var target = input!.Open(connection);
        var properties = PrivateProperties.Read(target);
        foreach (var name in Name?.Cast<string>() ?? properties.Keys.ToList())
        {
            var names = properties.ContainsKey(name) ? new List<string> { name } : Matching(properties.Keys, name);
            if (names is null) Fail(PrivateProperties.Missing(input, name));
            else foreach (var found in names) Write(input, found, properties);
        }
    }

    private void Write(ClusterObject input, string name, Dictionary<string, Property> properties)
    {
        var property = properties[name];
        var spelled = properties.Keys.First(key => string.Equals(key, name, StringComparison.OrdinalIgnoreCase));
        WriteObject(new ClusterParameter(input, spelled, property.Value, property.IsReadOnly, property.Format));
    }

    private static List<string>? Matching(IEnumerable<string> names, string pattern) =>
        Kinds.Pattern(pattern) is { } wildcard ? names.Where(wildcard.IsMatch).ToList() : null;
}

/// <summary>
/// Implements Set-ClusterParameter, which sets private properties from -Name, a hash table or piped ClusterParameter objects. The
/// properties of one object are set in one call.
/// </summary>
[Cmdlet(VerbsCommon.Set, "ClusterParameter", DefaultParameterSetName = "NoMultiple")]
public sealed class SetClusterParameterCommand : ClusterObjectCommand
{
    private readonly List<(ClusterObject Target, List<ClusterParameter> Parameters)> piped = new List<(ClusterObject, List<ClusterParameter>)>();

    [Parameter]
    public SwitchParameter Create { get; set; }

    [Parameter]
    public SwitchParameter Delete { get; set; }

    [Parameter(Position = 0, ParameterSetName = "Single Parameter")]
    public string? Name { get; set; }

    [Parameter(Position = 1, ParameterSetName = "Single Parameter")]
    public object? Value { get; set; }

    [Parameter(Position = 0, ParameterSetName = "Multiple Parameter")]
    public Hashtable? Multiple { get; set; }

    protected override void EndProcessing()
    {
        foreach (var (target, parameters) in piped)
        {
            Attempt(Activity(target), () => Set(
                Reconnect(target.Home), target, parameters.Select(parameter => (parameter.Name, parameter.Value)).ToList()));
        }
    }

    private protected override void Process(ClusterObject? input) => base.Process(input ?? throw Errors.NoObject());

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var values = Name != null
            ? new List<(string, object?)> { (Name, Value) }
            : Multiple?.Cast<DictionaryEntry>().Select(entry => (LanguagePrimitives.ConvertTo<string>(entry.Key), (object?)entry.Value)).ToList();
        if (values != null) Attempt(Activity(input!), () => Set(connection, input!, values));
        else if (Unwrap(InputObject) is not ClusterParameter) throw Errors.Argument("Name the parameter to set: -Name and -Value, or -Multiple.");
    }

    /// <summary>
    /// Returns the cluster object that an input refers to. Also collects piped ClusterParameter objects for EndProcessing, because some
    /// values, such as an address and its mask, are valid only together.
    /// </summary>
    private protected override ClusterObject Convert(object? input)
    {
        if (Unwrap(input) is not ClusterParameter parameter) return base.Convert(input);
        var target = base.Convert(parameter.ClusterObject);
        if (Name is null && Multiple is null)
        {
            var known = piped.Find(entry => entry.Target.GetType() == target.GetType() && entry.Target.Key == target.Key && entry.Target.Home.Equals(target.Home));
            if (known.Target is null) piped.Add(known = (target, new List<ClusterParameter>()));
            known.Parameters.Add(parameter);
        }

        return target;
    }

    private static string Activity(ClusterObject target) => $"setting the parameters of '{target.Label}'";

    private void Set(Connection connection, ClusterObject target, List<(string Name, object? Value)> values)
    {
        using var handle = target.Open(connection);
        var present = PrivateProperties.Read(handle);
        var changes = new List<(string, ClusterParameterType, object?)>();
        foreach (var (name, value) in values)
        {
            var isKnown = present.TryGetValue(name, out var known);
            if (!isKnown && (Delete || !Create)) throw PrivateProperties.Missing(target, name, propose: !Delete);
            changes.Add((name, isKnown ? known.Format : PropertyList.FormatOf(value), Delete ? null : value ?? string.Empty));
        }

        try
        {
            PrivateProperties.Write(handle, changes, () => WriteWarning(PrivateProperties.Stored(target)));
        }
        catch (Win32Failure failure) when (!Win32.IsUnreachable(failure.Code) && !Win32.IsNotFound(failure.Code))
        {
            throw new ClusterCmdletException(null, ErrorCategory.NotSpecified, $"Unable to save property changes for '{target.Label}'.", failure.Code, failure.Explanation);
        }
    }
}

/// <summary>Reads and writes the private properties of cluster objects, which PowerShell calls cluster parameters.</summary>
internal static class PrivateProperties
{
    /// <summary>Returns an object's private properties by name, in the API's order, with the read-only ones last.</summary>
    internal static Dictionary<string, Property> Read(IControlled target)
    {
        var properties = new Dictionary<string, Property>(StringComparer.OrdinalIgnoreCase);
        PropertyList.Read(target.Ask(Control.GetPrivateProperties), isReadOnly: false, properties);
        PropertyList.Read(target.Ask(Control.GetFixedPrivateProperties), isReadOnly: true, properties);
        return properties;
    }

    /// <summary>
    /// Sets private properties atomically. Calls <paramref name="stored"/> if the changes take effect only when the resource next comes
    /// online.
    /// </summary>
    internal static void Write(
        IControlled target, IReadOnlyCollection<(string Name, ClusterParameterType Format, object? Value)> changes, Action? stored = null)
    {
        byte[] list;
        try
        {
            list = PropertyList.Write(changes);
        }
        catch (PSInvalidCastException wrong)
        {
            throw Errors.Argument(wrong.Message);
        }

        var status = target.Tell(Control.SetPrivateProperties, list);
        if (status == Win32.PropertiesStored) stored?.Invoke();
        else Win32.Check(status);
    }

    internal static string Stored(ClusterObject target) =>
        "The properties were stored, but not all changes will take effect until " +
        $"{target.Label} is taken offline and then online again.";

    internal static ClusterCmdletException Missing(ClusterObject target, string name, bool propose = false) => new ClusterCmdletException(
        null,
        ErrorCategory.ObjectNotFound,
        $"The parameter '{name}' does not exist on the cluster object '{target.Label}'." +
        (propose ? " To create it, use Set-ClusterParameter with -Create." : string.Empty));
}
