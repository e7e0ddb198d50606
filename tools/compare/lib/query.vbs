' Prints the names of a class's instances: query.vbs NAMESPACE CLASS
Set service = GetObject("winmgmts:\\.\" & WScript.Arguments(0))
For Each found In service.ExecQuery("SELECT * FROM " & WScript.Arguments(1))
  WScript.Echo found.Name
Next
