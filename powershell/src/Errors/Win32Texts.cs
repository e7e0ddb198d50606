using System.Collections.Generic;
using System.ComponentModel;

namespace Microsoft.FailoverClusters.PowerShell;

internal static partial class Win32
{
    // Windows has texts of its own. Elsewhere these stand for them.
    private static readonly Dictionary<uint, string> Texts = new Dictionary<uint, string>
    {
        [1] = "The function is not supported for this object.",
        [5] = "Access is denied. The state folder may belong to somebody else.",
        [6] = "The handle is not valid.",
        [8] = "There is not enough memory.",
        [13] = "A value has the wrong format or is out of its range.",
        [87] = "A parameter is not valid.",
        [112] = "There is no space left on the disk.",
        [120] = "The library does not implement this function.",
        [123] = "A name is not valid.",
        [145] = "It is not empty.",
        [161] = "The path is not valid.",
        [170] = "The state of the cluster is in use.",
        [206] = "The path of the state folder is too long.",
        [1059] = "A resource would depend on itself.",
        [1332] = "Nobody knows this account.",
        [1355] = "There is no such domain.",
        [1359] = "The library has made an internal error.",
        [1392] = "The state of the cluster is damaged.",
        [1397] = "The server is not the one that was expected.",
        [1460] = "No majority of the nodes came up in time.",
        [1610] = "The configuration file is not valid. cluster.log says why.",
        [1722] = "The RPC server is unavailable.",
        [1753] = "There are no more endpoints available from the endpoint mapper.",
        [5001] = "Another resource depends on this one.",
        [5002] = "The resource does not depend on that one, or lacks one that its type requires.",
        [5003] = "The dependency exists already.",
        [5004] = "The resource is not online.",
        [5005] = "No node that could own it is up.",
        [5007] = "The cluster has no such resource.",
        [5009] = "The remaining nodes would have no quorum.",
        [5010] = "There is one of this name already.",
        [5013] = "The cluster has no such group.",
        [5016] = "The groups are on different nodes.",
        [5019] = "The resource is online, and the other one is not.",
        [5020] = "It has the quorum resource.",
        [5023] = "Its state does not allow that now.",
        [5024] = "The properties are stored, and take effect when the resource comes online again.",
        [5026] = "It is a core resource of the cluster.",
        [5038] = "A resource has failed.",
        [5042] = "The cluster has no such node.",
        [5045] = "The cluster has no such network.",
        [5047] = "The cluster has no such network interface.",
        [5050] = "The node is down.",
        [5051] = "The node cannot be reached.",
        [5057] = "The IP address is in use.",
        [5058] = "The node is not paused.",
        [5065] = "The node is a member of a cluster already.",
        [5068] = "The quorum resource does not allow that.",
        [5069] = "The quorum resource has no dependencies.",
        [5070] = "The node is paused.",
        [5071] = "The node is no possible owner of a resource.",
        [5078] = "The cluster has no such resource type.",
        [5900] = "A cluster of this name exists already.",
        [5908] = "The group is moving.",
        [5925] = "The nodes that are up have no quorum.",
        [5935] = "The cluster would have too many nodes.",
        [5945] = "The resource is no cluster shared volume.",
        [5948] = "The disk is a cluster shared volume.",
        [5949] = "A backup is in progress.",
        [5960] = "The group or one of its resources is locked.",
        [5964] = "The resource is no disk.",
        [5965] = "The disk is not in Available Storage.",
        [9852] = "There are no DNS servers.",
    };

    internal static string Describe(uint code)
    {
        if (Library.OnWindows) return new Win32Exception(unchecked((int)code)).Message;
        return Texts.TryGetValue(code, out var text) ? text : $"Error {code}.";
    }
}
