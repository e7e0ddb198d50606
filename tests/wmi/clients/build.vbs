' The life of a cluster, through WMI alone.
Set wmi = GetObject("winmgmts:{authenticationLevel=pktPrivacy}!\\.\root\MSCluster")
Set clusters = wmi.Get("MSCluster_Cluster")
clusters.CreateCluster "LAB", Array("N1", "N2"), Array("10.0.0.50"), Array("255.255.255.0")
Set cluster = wmi.Get("MSCluster_Cluster.Name='LAB'")
cluster.AddNode "N3"

Set groups = wmi.Get("MSCluster_ResourceGroup")
groups.CreateGroup "Web"
Set resources = wmi.Get("MSCluster_Resource")
resources.CreateResource "Web", "Server", "Generic Service"
Set server = wmi.Get("MSCluster_Resource.Name='Server'")
server.PrivateProperties.ServiceName = "W3SVC"
server.Put_
Set web = wmi.Get("MSCluster_ResourceGroup.Name='Web'")
web.BringOnline 60
web.MoveToNewNode "N3", 60
server.Refresh_
WScript.Echo "state " & server.State & " on " & server.OwnerNode

Set sets = wmi.Get("MSCluster_GroupSet")
sets.CreateSet "Tier"
For Each found In sets.ExecMethod_("GetSetFrom").Sets
  WScript.Echo "set " & found.Name
Next

web.DestroyGroup
cluster.DestroyCluster True
WScript.Echo "node state " & clusters.ExecMethod_("GetNodeClusterState").ClusterState
