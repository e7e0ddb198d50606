' Prints the errors of a query and of reading a class, each with a flag that the method's page does not list. 0 is a success.
Const Unlisted = &H400
Set service = GetObject("winmgmts:\\.\root\MSCluster")
On Error Resume Next
found = service.ExecQuery("SELECT * FROM MSCluster_Node", "WQL", Unlisted).Count
query = Hex(Err.Number)
Err.Clear
Set found = service.Get("MSCluster_Node", Unlisted)
WScript.Echo "ExecQuery " & query & ", Get " & Hex(Err.Number)
