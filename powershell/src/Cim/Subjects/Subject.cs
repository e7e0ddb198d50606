using System;
using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>An instance while its cluster is open. It reads only what it is asked for, and may be asked again after Dispose.</summary>
internal abstract class Subject : IDisposable
{
    protected Subject(Scope scope, CimClass type, string name)
    {
        Scope = scope;
        Class = type;
        Name = name;
    }

    internal Scope Scope { get; }

    internal CimClass Class { get; }

    /// <summary>What <see cref="Subjects.Near"/> finds it by: its name, or that of the resource that it belongs to.</summary>
    internal string Name { get; }

    internal ObjectPath Path => Snapshot(Class.Keys).Path;

    protected virtual Source Source => Scope.Source;

    public virtual void Dispose()
    {
    }

    internal object? Read(CimMember member) => member.Origin switch
    {
        Origin.Null => null,
        Origin.Common => Values.As(member.Type, Common(member.Name)),
        _ => Values.As(member.Type, Own(member.Name)),
    };

    internal Row Snapshot(CimMember[] columns)
    {
        var values = new object?[Class.Members.Length];
        foreach (var member in columns) values[member.Index] = Read(member);
        return new Row(Class, Source, Name, values);
    }

    internal virtual object? Common(string name) => null;

    /// <summary>Reads a member of the kinds key and read.</summary>
    protected virtual object? Own(string member) =>
        member == "Name" ? Name : throw new NotImplementedException($"Nothing reads {Class.CimClassName}.{member}.");
}

/// <summary>A subject that answers control codes.</summary>
internal abstract class ControlledSubject<T> : Subject where T : class, IControlled
{
    private const uint CoreFlag = 1;

    private T? handle;
    private Dictionary<string, Property>? common;
    private uint? flags;

    protected ControlledSubject(Scope scope, CimClass type, string name, string? id = null) : base(scope, type, name) => Id = id;

    internal virtual T Handle => handle ??= Open();

    protected string? Id { get; }

    protected bool IsCore => (Flags & CoreFlag) != 0;

    /// <summary>What the name of the class of its private properties ends in.</summary>
    protected virtual string PrivateClass => $"{Class.CimClassName.Substring(Class.CimClassName.IndexOf('_') + 1)}_PrivateProperties";

    private uint Flags => flags ??= Handle.AskNumber(Control.GetFlags);

    public override void Dispose()
    {
        handle?.Dispose();
        handle = null;
        common = null;
        base.Dispose();
    }

    internal override object? Common(string name)
    {
        if (common is null)
        {
            var read = new Dictionary<string, Property>(32, StringComparer.OrdinalIgnoreCase);
            PropertyList.Read(Handle.Ask(Control.GetCommonProperties), isReadOnly: false, read);
            PropertyList.Read(Handle.Ask(Control.GetFixedCommonProperties), isReadOnly: true, read);
            common = read;
        }

        return common.TryGetValue(name, out var property) ? property.Value : null;
    }

    /// <summary>Sends a code that not every object answers. Returns null for one that does not.</summary>
    internal byte[]? TryAsk(uint function, byte[]? input = null)
    {
        var target = Handle;
        try
        {
            return target.Ask(function, input);
        }
        catch (Win32Failure failure) when (!Win32.IsGone(failure.Code) && !Win32.IsUnreachable(failure.Code))
        {
            return null;
        }
    }

    internal string[]? TryAskTexts(uint function, byte[]? input = null) => TryAsk(function, input) switch
    {
        null => null,
        { Length: <= 2 * sizeof(char) } => Array.Empty<string>(),
        var texts => PropertyList.ReadTexts(texts, 0, texts.Length).Cast<string>().ToArray(),
    };

    protected abstract T Open();

    protected override object? Own(string member) => member switch
    {
        "Id" => Id ?? Handle.AskText(Control.GetId),
        "Flags" => Flags,
        "Characteristics" => Handle.AskNumber(Control.GetCharacteristics),
        "PrivateProperties" =>
            new PrivateValues(PrivateClass, TryAsk(Control.GetPrivateProperties), TryAsk(Control.GetFixedPrivateProperties)),
        _ => base.Own(member),
    };
}
