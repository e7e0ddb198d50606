' Prints the errors of a query and of an enumeration, each with a flag that the method's page does not list. 0 is a success.
Const Unlisted = &H400
Set service = GetObject("winmgmts:\\.\root\MSCluster")
On Error Resume Next
found = service.ExecQuery("SELECT * FROM MSCluster_Node", "WQL", Unlisted).Count
query = Hex(Err.Number)
Err.Clear
found = service.InstancesOf("MSCluster_Node", Unlisted).Count
WScript.Echo "ExecQuery " & query & ", InstancesOf " & Hex(Err.Number)
