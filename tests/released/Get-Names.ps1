# Prints the public names of the module in PSModulePath, each after its scope and a tab.
$ErrorActionPreference = 'Stop'
$common = [Management.Automation.Cmdlet]::CommonParameters
$folder = (Get-Module FailoverClusters -ListAvailable)[0].ModuleBase
$modules = Get-ChildItem "$folder/*.psd1" | Sort-Object { $_.Name.Length } | ForEach-Object { Import-Module $_.FullName -PassThru }
foreach ($command in $modules.ExportedCommands.Values) {
    "cmdlets`t$($command.Name)"
    if ($command.CommandType -eq 'Alias') { continue }
    foreach ($parameter in $command.Parameters.Values | Where-Object Name -NotIn $common) {
        foreach ($name in @($parameter.Name) + $parameter.Aliases) { "cmdlet $($command.Name)`t-$name" }
    }
}

$types = @{}
$assemblies = [AppDomain]::CurrentDomain.GetAssemblies() | Where-Object { $_.GetName().Name -match '^FailoverClusters(\.Cim|\.Computer)?$' }
foreach ($type in $assemblies.GetExportedTypes()) {
    $isPlumbing = $type.IsSubclassOf([Management.Automation.Cmdlet]) -or $type.IsSubclassOf([Attribute]) -or $type.Name -match 'Parameters$|Provider$|Initializer$'
    if (-not $isPlumbing) { $types[$type.FullName] = $type }
}
foreach ($each in [psobject].Assembly.GetType('System.Management.Automation.TypeAccelerators')::Get.GetEnumerator()) {
    if ($each.Key -like '*FailoverClusters*') { $types[$each.Key] = $each.Value }
}
foreach ($name in $types.Keys) {
    $type = $types[$name]
    "type $name`t."
    if ($type.IsEnum) {
        foreach ($value in $type.GetFields('Public, Static')) { "type $name`t$($value.Name)=$($value.GetRawConstantValue())" }
        continue
    }
    foreach ($member in $type.GetMembers()) {
        if (-not $member.IsSpecialName -and $member.DeclaringType.Assembly -in $assemblies) { "type $name`t$($member.Name)" }
    }
}
