using System;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet(VerbsCommon.Add, "ClusterCheckpoint")]
[OutputType(typeof(ClusterRegistryCheckpoint), typeof(ClusterCryptoCheckpoint))]
public sealed class AddClusterCheckpointCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public string? ResourceName { get; set; }

    [Parameter]
    public string? CryptoCheckpointName { get; set; }

    [Parameter]
    public string? CryptoCheckpointType { get; set; }

    [Parameter]
    public string? CryptoCheckpointKey { get; set; }

    [Parameter]
    public string? RegistryCheckpoint { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var crypto = new[] { CryptoCheckpointType, CryptoCheckpointName, CryptoCheckpointKey }.OfType<string>().ToList();
        if (crypto.Count != 3 && (crypto.Count != 0 || RegistryCheckpoint is null))
        {
            throw Errors.Argument("Specify -RegistryCheckpoint, or all of -CryptoCheckpointName, -CryptoCheckpointType and -CryptoCheckpointKey.");
        }

        foreach (var resource in Targets(connection, input, Kinds.Resource, ResourceName))
        {
            if (RegistryCheckpoint != null) Add(connection, new ClusterRegistryCheckpoint(resource, RegistryCheckpoint), Control.AddRegistryCheckpoint);
            if (crypto.Count > 0) Add(connection, new ClusterCryptoCheckpoint(resource, string.Join(@"\", crypto)), Control.AddCryptoCheckpoint);
        }
    }

    private void Add(Connection connection, ClusterCheckpoint checkpoint, uint code) => Attempt($"adding a checkpoint to '{checkpoint.Resource}'", () =>
    {
        using var handle = checkpoint.Resource.Open(connection);
        Win32.Check(handle.Tell(code, Control.Bytes(checkpoint.Text)));
        WriteObject(checkpoint);
    });
}

/// <summary>
/// Base class of Get-ClusterCheckpoint and Remove-ClusterCheckpoint, which filter a resource's checkpoints by name and type.
/// </summary>
public abstract class CheckpointCommand : ClusterObjectCommand
{
    [Parameter]
    public string? CheckpointName { get; set; }

    [Parameter]
    public SwitchParameter RegistryCheckpoint { get; set; }

    [Parameter]
    public SwitchParameter CryptoCheckpoint { get; set; }

    private protected IEnumerable<ClusterCheckpoint> Chosen(Connection connection, IEnumerable<ClusterResource> resources)
    {
        var pattern = Kinds.Pattern(CheckpointName ?? "*");
        var piped = Unwrap(InputObject) as ClusterCheckpoint;
        return resources
            .SelectMany(resource => connection.ReadOne(resource.Name, () => ClusterCheckpoint.Read(connection, resource)) ?? new List<ClusterCheckpoint>())
            .Where(item => piped is null || (item.GetType() == piped.GetType() && item.Text == piped.Text))
            .Where(item => RegistryCheckpoint == CryptoCheckpoint || item is ClusterRegistryCheckpoint == RegistryCheckpoint.IsPresent)
            .Where(item => item.Name.Equals(CheckpointName, StringComparison.OrdinalIgnoreCase) || pattern?.IsMatch(item.Name) == true);
    }
}

[Cmdlet(VerbsCommon.Get, "ClusterCheckpoint")]
[OutputType(typeof(ClusterRegistryCheckpoint), typeof(ClusterCryptoCheckpoint))]
public sealed class GetClusterCheckpointCommand : CheckpointCommand
{
    [Parameter(Position = 0)]
    public StringCollection? ResourceName { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var resources = ResourceName != null || input is ClusterResource or ClusterSharedVolume ? Targets(connection, input, Kinds.Resource, ResourceName)
            : input is ClusterGroup group ? group.Resources(connection) : Kinds.Resource.All(connection);
        WriteObject(Chosen(connection, resources), enumerateCollection: true);
    }
}

[Cmdlet(VerbsCommon.Remove, "ClusterCheckpoint", SupportsShouldProcess = true)]
public sealed class RemoveClusterCheckpointCommand : CheckpointCommand
{
    [Parameter(Position = 0)]
    public string? ResourceName { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        foreach (var checkpoint in Chosen(connection, Targets(connection, input, Kinds.Resource, ResourceName)))
        {
            if (!Confirmed(checkpoint.Name, $"Are you sure you want to remove the checkpoint '{checkpoint}' of '{checkpoint.Resource}'?", Force)) continue;
            Attempt($"removing a checkpoint of '{checkpoint.Resource}'", () =>
            {
                using var handle = checkpoint.Resource.Open(connection);
                var code = checkpoint is ClusterRegistryCheckpoint ? Control.DeleteRegistryCheckpoint : Control.DeleteCryptoCheckpoint;
                Win32.Check(handle.Tell(code, Control.Bytes(checkpoint.Text)));
            });
        }
    }
}
