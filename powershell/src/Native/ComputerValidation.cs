using System.Collections.Generic;
using System.Linq;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>What the library finds when it validates computers for a cluster, by the rules of its setup calls.</summary>
internal sealed class ComputerValidation
{
    private readonly XElement reply;

    /// <summary>Without a connection, the computers are to form a new cluster.</summary>
    internal ComputerValidation(IEnumerable<string> names, Connection? connection = null) =>
        reply = TestInterface.Send(connection?.Cluster.Name ?? string.Empty, "computer validate", ("names", names), ("existing", connection != null));

    /// <summary>Empty unless adapters are described.</summary>
    internal List<(string Subnet, bool IsForClients, bool HasDhcp)> Networks =>
        Items("networks").Select(each => (each.Member("subnet")!, each.Member("clients") == "true", each.Member("dhcp") == "true")).ToList();

    internal bool HasSharedDisks => Items("disks").Any();

    internal IEnumerable<string> Problems(string subject) =>
        Items("problems").Where(each => each.Member("subject") == subject).Select(each => each.Member("text")!);

    private IEnumerable<XElement> Items(string list) => reply.Elements(list).Elements();
}
