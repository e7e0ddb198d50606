using System.Collections.Generic;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// A registry or cryptographic key that Windows replicates to the node that hosts a resource. The simulation only stores its name.
/// </summary>
public abstract class ClusterCheckpoint
{
    private protected ClusterCheckpoint(ClusterResource resource, string text)
    {
        Resource = resource;
        Text = text;
    }

    public ClusterResource Resource { get; }

    public abstract string Name { get; }

    /// <summary>The checkpoint's string as the checkpoint control codes take and return it, such as a registry path.</summary>
    internal string Text { get; }

    public override string ToString() => Name;

    internal static List<ClusterCheckpoint> Read(Connection connection, ClusterResource resource)
    {
        using var handle = resource.Open(connection);
        return handle.AskTexts(Control.GetRegistryCheckpoints).Select(text => (ClusterCheckpoint)new ClusterRegistryCheckpoint(resource, text))
            .Concat(handle.AskTexts(Control.GetCryptoCheckpoints).Select(text => new ClusterCryptoCheckpoint(resource, text)))
            .ToList();
    }
}

public sealed class ClusterRegistryCheckpoint : ClusterCheckpoint
{
    internal ClusterRegistryCheckpoint(ClusterResource resource, string path) : base(resource, path)
    {
    }

    public override string Name => Text;
}

/// <summary>A checkpoint of a cryptographic key. Its string has the form "provider type\provider name\key container".</summary>
public sealed class ClusterCryptoCheckpoint : ClusterCheckpoint
{
    internal ClusterCryptoCheckpoint(ClusterResource resource, string text) : base(resource, text)
    {
    }

    public override string Name => Part(1);

    public string CryptoType => Part(0);

    public string Key => Part(2);

    private string Part(int index) => Text.Split(new[] { '\\' }, 3).ElementAtOrDefault(index) ?? string.Empty;
}
