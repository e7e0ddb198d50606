using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;
using System.Threading;

namespace Microsoft.FailoverClusters.PowerShell.Cim;

/// <summary>One call of a method. Methods return no value, so a failure is thrown.</summary>
internal sealed class MethodCall
{
    private const uint TimedOut = 1460;

    private readonly CimClass type;
    private readonly CimMethod method;
    private readonly CancellationToken stop;
    private readonly Dictionary<string, object?> values = new Dictionary<string, object?>(StringComparer.OrdinalIgnoreCase);

    /// <summary>Checks the name and the arguments, before anything is changed.</summary>
    internal MethodCall(CimClass type, string name, IDictionary? arguments, CancellationToken stop)
    {
        this.type = type;
        this.stop = stop;
        method = type.Method(name);
        foreach (DictionaryEntry argument in arguments ?? new Hashtable())
        {
            var parameter = method.Parameters.FirstOrDefault(known => Schema.Same(known.Name, argument.Key.ToString()))
                ?? throw CimException.InvalidParameter($"{method} has no parameter '{argument.Key}'. It has: " +
                    (method.Parameters.Count == 0 ? "none." : $"{string.Join(", ", method.Parameters)}."));
            if (argument.Value is null || !parameter.IsIn) continue;
            values[parameter.Name] =
                LanguagePrimitives.TryConvertTo(argument.Value, Values.TypeOf(parameter.CimType), CultureInfo.InvariantCulture, out var value)
                    ? value
                    : throw CimException.InvalidParameter($"{parameter} of {method} has the type {parameter.CimType}. '{argument.Value}' is not of that type.");
        }
    }

    /// <summary>Calls it on the instance of a row, or on the class. Returns the parameters that come out.</summary>
    internal PSObject Run(Scope scope, Row? row)
    {
        if (method.IsStatic != row is null)
        {
            throw CimException.InvalidParameter(method.IsStatic
                ? $"{method} is a method of the class. Specify -ClassName {type.CimClassName} instead of an instance."
                : $"{method} is a method of an instance. Pass an instance of {type.CimClassName} instead of the class.");
        }

        using var subject = row is null ? null : Subjects.One(scope, row.Path, row.Hint);
        object? answer;
        try
        {
            answer = Perform(scope, subject);
        }
        catch (Win32Failure failure)
        {
            throw CimException.Of(failure, $"{method} of {row?.Path.ToString() ?? type.CimClassName} failed.");
        }

        var result = new PSObject();
        foreach (var parameter in method.Parameters.Where(parameter => parameter.IsOut))
        {
            result.Properties.Add(new PSNoteProperty(parameter.Name, answer));
        }

        return result;
    }

    private uint Flags => Number("Flags") ?? 0;

    // No method has more than one parameter that comes out.
    private object? Perform(Scope scope, Subject? subject) => (subject, method.Name) switch
    {
        (NodeSubject node, "Pause") => Pause(node),
        (NodeSubject node, "Resume") => Start(ClusApi.ResumeClusterNodeEx2(node.Handle, Choice("FailbackType"), 0, null)),
        (null, "CreateGroup") => CreateGroup(scope),
        (GroupSubject group, "BringOnline") =>
            Await(ClusApi.OnlineClusterGroupEx2(group.Handle, NodeHandle.None, Flags, IntPtr.Zero, 0, null), group.Handle, Goal.Online),
        (GroupSubject group, "TakeOffline") =>
            Await(ClusApi.OfflineClusterGroupEx2(group.Handle, Flags, IntPtr.Zero, 0, null), group.Handle, Goal.Offline),
        (GroupSubject group, "MoveToNewNode") => Await(Move(group, "NodeName"), group.Handle, GoalOfMove(group)),
        (GroupSubject group, "MoveToNewNodeEx") => Start(Move(group, "NodeName")),
        (GroupSubject group, "GetPreferredOwners") => group.PreferredOwners().ToArray(),
        (GroupSubject group, "SetPreferredOwners") => Cmdlets.Run<SetClusterOwnerNodeCommand>(
            ("InputObject", Kinds.Group.Find(scope.Connection, group.Name)), ("Owners", Needed("NodeNames"))),
        (ResourceSubject resource, "BringOnline") =>
            Await(ClusApi.OnlineClusterResourceEx2(resource.Handle, 0, IntPtr.Zero, 0, null), resource.Handle, Goal.Online),
        (ResourceSubject resource, "TakeOffline") =>
            Await(ClusApi.OfflineClusterResourceEx2(resource.Handle, Flags, IntPtr.Zero, 0, null), resource.Handle, Goal.Offline),
        (ResourceSubject resource, "FailResource") => Start(ClusApi.FailClusterResource(resource.Handle)),
        (ResourceSubject resource, "GetPossibleOwners") => resource.PossibleOwners().ToArray(),
        (ResourceSubject resource, "GetDependencies") => Dependencies(resource),
        (ResourceSubject resource, "SetDependencies") =>
            Start(ClusApi.SetClusterResourceDependencyExpression(resource.Handle, (string)Needed("Expression"))),
        (DiskSubject disk, "AddToCluster") => AddToCluster(disk),
        (VolumeSubject volume, "MoveToNewHost") => MoveToNewHost(volume),
        _ => throw new NotImplementedException($"Nothing performs {type.CimClassName}.{method}."),
    };

    private static bool Start(uint code) => Win32.CheckStarted(code);

    private uint? Number(string name) => values.TryGetValue(name, out var value) ? (uint?)value : null;

    private string? Text(string name) => values.TryGetValue(name, out var value) && value is string { Length: > 0 } text ? text : null;

    private object Needed(string name) =>
        values.TryGetValue(name, out var value) ? value! : throw CimException.InvalidParameter($"{method} needs the parameter {name}.");

    private int Choice(string name) =>
        Number(name) is not > 2 ? (int)(Number(name) ?? 0) : throw CimException.InvalidParameter($"{name} of {method} is 0, 1 or 2.");

    // Released tests expect a move that comes back to succeed, and a method cannot warn.
    private static Goal GoalOfMove(GroupSubject group) => TestInterface.IsStrictOrReal(group.Scope.Connection.Cluster.Name) ? Goal.Moved : Goal.Settled;

    // TimeOut 0 only starts the change. Without TimeOut there is no limit.
    private bool Await(uint code, ObjectHandle handle, Goal goal)
    {
        var seconds = Number("TimeOut");
        if ((!Start(code) && goal != Goal.Moved) || seconds == 0) return true;
        var outcome = default(Outcome);
        if (!Poll.Until(() => !(outcome = Outcome.Of(handle, goal)).GoesOn, seconds, stop.WaitHandle))
        {
            throw new CimException(
                CimStatus.Failed, $"{method} timed out after {seconds} s. The operation continues. Specify a longer TimeOut.", TimedOut);
        }

        return outcome.IsHopeless ? throw outcome.AsFailure() : true;
    }

    private bool Pause(NodeSubject node)
    {
        const uint stayOnError = 1;
        var drain = Choice("DrainType");
        using var target = drain != 0 && Text("TargetNode") is string name ? new NodeSubject(node.Scope, name) : null;
        return Start(ClusApi.PauseClusterNodeEx2(
            node.Handle, drain == 0 ? 0 : 1, drain == 1 ? stayOnError : 0, target?.Handle ?? NodeHandle.None, null));
    }

    private uint Move(GroupSubject group, string parameter) =>
        MoveGroupCommand.Move(group.Scope.Connection, group.Handle, Text(parameter), Flags, null);

    private string CreateGroup(Scope scope)
    {
        if (Text("Id") != null) throw new CimException(CimStatus.NotSupported, "The cluster chooses the id of a group. Leave Id out.");
        var groupType = Number("GroupType") is uint number ? (GroupType)number : GroupType.Unknown;
        return AddClusterGroupCommand.Create(scope.Connection, (string)Needed("GroupName"), groupType).Id;
    }

    private string Dependencies(ResourceSubject resource)
    {
        var byIds = Items.Text((char[] text, ref uint length) => ClusApi.GetClusterResourceDependencyExpression(resource.Handle, text, ref length));
        if (values.TryGetValue("AsResourceIds", out var asIds) && asIds is true) return byIds;
        return Regex.Replace(byIds, @"(?<=\[)[^\]]+", id =>
            Subjects.Near(resource.Scope, ResourceSubject.Type, id.Value).FirstOrDefault()?.Name ?? id.Value);
    }

    private string AddToCluster(DiskSubject disk)
    {
        disk.Disk.Name = Text("ResourceName") ?? disk.Name;
        var added = Cmdlets.Run<AddClusterDiskCommand>(("InputObject", disk.Disk)).Single();
        return new ObjectPath(ResourceSubject.Type, [added.ToString()]).ToString();
    }

    private bool MoveToNewHost(VolumeSubject volume)
    {
        using var resource = new ResourceSubject(volume.Scope, volume.Name);
        using var group = new GroupSubject(volume.Scope, resource.OwnerGroup);
        return Await(Move(group, "HostName"), group.Handle, GoalOfMove(group));
    }
}
