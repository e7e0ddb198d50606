# The classes and associations of root\MSCluster, compared with their table and with what the cmdlets say.

BeforeAll {
    . $PSScriptRoot/CimLab.ps1
    . $PSScriptRoot/../cim/Read-Classes.ps1
    $classes = Read-Classes | Where-Object Name -Like 'MSCluster_*'
    New-StorageLab $TestDrive
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'every member of every class' {
    It 'is read by <_> with its type, and has a value unless nothing is known of it' -ForEach 'Get-CimInstance', 'Get-WmiObject' {
        Set-StrictMode -Version Latest
        $command, $isWmi = $_, ($_ -eq 'Get-WmiObject')
        $types = @{
            string = [string]; boolean = [bool]; sint32 = [int]; uint16 = [uint16]; uint32 = [uint32]; uint64 = [uint64]
            'string[]' = [string[]]; 'uint8[]' = [byte[]]; 'uint32[]' = [uint32[]]; datetime = if ($isWmi) { [string] } else { [datetime] }
        }
        # Common properties that these clusters do not have, and the GUID of the one available disk, which has a signature.
        # No resource here requires a class of providers.
        $lacking = '^MSCluster_AvailableDisk.GptGuid$|^MSCluster_Cluster.(\w*AdminExtensions|GracePeriod\w+|MaintenanceFile|NetworkPriorities|' +
            'DisableGroupPreferredOwnerRandomization|QuorumArbitrationTimeMin|ResourceDllDeadlockPeriod|RootMemoryReserved|' +
            'AcceleratedNetworking\w+|CsvTimeToWait|DpcWatchdog\w+|GlobalWprSessionConfig|RdmaConnections\w+|RolloutAudience|' +
            'ClusSvcRegroup(Opening|Pruning)Timeout|S2DCacheDeviceModel|Security)$|^MSCluster_Resource.RequiredDependencyClasses$'
        $wrong = foreach ($class in $classes) {
            $instances = @(& $command $class.Name @ns)
            if (-not $instances) { "$($class.Name) has no instance" }
            foreach ($member in $class.Members) {
                $known = 0
                foreach ($instance in $instances) {
                    $value = $instance.($member.Name)
                    if ($null -eq $value) { continue }
                    ++$known
                    $fits = if ($member.Type -eq 'object') { "$value" -like 'MSCluster_Property_*' }
                    elseif ($member.Type -like 'MSCluster_*') { "$value" -match "^$($member.Type)\b" }
                    else { $value -is $types[$member.Type] }
                    if (-not $fits) { "$($class.Name).$($member.Name) is no $($member.Type): $value" }
                }
                $mayLack = $member.Kind -eq 'null' -or "$($class.Name).$($member.Name)" -match $lacking
                if (-not $known -and -not $mayLack) { "$($class.Name).$($member.Name) has no value" }
            }
        }
        $wrong -join "`n" | Should -BeNullOrEmpty
    }

    It 'of an association is found from both of its ends' {
        $wrong = foreach ($class in $classes | Where-Object { $_.Members[0].Type -like 'MSCluster_*' }) {
            $link = @(Get-WmiObject $class.Name @ns)[-1]
            foreach ($end in 0, 1) {
                $near, $far = $class.Members[$end].Name, $class.Members[1 - $end].Name
                $found = Get-WmiObject -Query "ASSOCIATORS OF {$($link.$near)} WHERE AssocClass=$($class.Name) Role=$near" @ns
                if ($link.$far -notin $found.__RELPATH) { "$($class.Name): $($link.$near) does not lead to $($link.$far)" }
            }
            $link.Get()
        }
        $wrong -join "`n" | Should -BeNullOrEmpty
    }
}

Describe 'values' {
    It 'are plain, and those of the cmdlets' {
        $expected = Get-ClusterResource | ForEach-Object { "$_ $([int] $_.State) $($_.OwnerGroup) $($_.OwnerNode) $($_.ResourceType) $($_.Id)" }
        Get-CimInstance MSCluster_Resource @ns | ForEach-Object { "$($_.Name) $($_.State) $($_.OwnerGroup) $($_.OwnerNode) $($_.Type) $($_.Id)" } |
            Where-Object { $_ -notlike 'Cluster Disk 2 *' } | Should -Be ($expected -notlike 'Cluster Disk 2 *')
        (Get-CimInstance MSCluster_Resource -Filter 'IsClusterSharedVolume = TRUE' @ns).Name | Should -Be 'Cluster Disk 2'
        $group = Get-One ResourceGroup Web
        "$($group.State) $($group.FailbackWindowStart) $($group.IsCore) $($group.PersistentState)" | Should -Be '0 -1 False True'
        $cluster = Get-CimInstance MSCluster_Cluster @ns
        "$($cluster.QuorumType) $($cluster.QuorumTypeValue)" | Should -Be 'Node and Disk Majority 3'
    }

    It 'lead from a resource to its disk and its partition, in megabytes' {
        $resource = Get-One Resource 'Cluster Disk 1'
        $disk = $resource | Get-CimAssociatedInstance -ResultClassName MSCluster_Disk
        $disk.Id | Should -BeExactly $resource.PrivateProperties.DiskIdGuid
        $partition = $disk | Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition
        $partition.FileSystem | Should -Be 'NTFS'
        $partition.TotalSize | Should -Be ([math]::Floor((Get-ClusterAvailableDisk).Partitions[0].Size / 1MB))
        $volume = Get-CimInstance MSCluster_ClusterSharedVolume @ns
        $volume.Name | Should -Be 'C:\ClusterStorage\Volume1'
        ($volume | Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition).Path | Should -Be $volume.VolumeName
        (Get-CimInstance MSCluster_ClusterSharedVolumeToResource @ns).PartComponent.Name | Should -Be 'Cluster Disk 2'
    }

    It 'show a shared volume that is offline, with its fault and its resource' {
        $null = Stop-ClusterResource 'Cluster Disk 2'
        $volume = Get-CimInstance MSCluster_ClusterSharedVolume @ns
        $resource = $volume | Get-CimAssociatedInstance -ResultClassName MSCluster_Resource
        $null = Start-ClusterResource 'Cluster Disk 2'
        "$($volume.Name) $($volume.FaultState) $($resource.State)" | Should -Be 'C:\ClusterStorage\Volume1 2 3'
    }

    It 'have every private property, also one that the type does not know' {
        Get-ClusterResource WebSvc | Set-ClusterParameter -Create -Multiple @{ Shade = 'blue'; PSObject = 7 }
        $properties = (Get-One Resource WebSvc).PrivateProperties
        $properties.Shade | Should -Be 'blue'
        $properties.CimInstanceProperties['PSObject'].Value | Should -Be 7
        $properties.PSTypeNames[0] | Should -BeLike '*#MSCluster_Property_Resource_Generic_Service'
        (Get-CimInstance MSCluster_Resource -Filter "PrivateProperties.Address = '10.1.0.50'" @ns).Type | Should -Be 'IP Address'
    }

    It 'stay as they were read, until the instance is read again' {
        $before = Get-One Node NODE2
        (Get-ClusterNode NODE2).Description = 'new'
        $before.Description | Should -BeNullOrEmpty
        ($before | Get-CimInstance).Description, (Get-CimInstance $before).Description | Should -Be 'new', 'new'
    }

    It 'are null where they were not asked for' {
        $node = Get-CimInstance -Query "SELECT State FROM MSCluster_Node WHERE Id = 2" @ns
        "$($node.Name) $($node.State) [$($node.Id)]" | Should -Be 'NODE2 0 []'
        (Get-CimInstance MSCluster_Node -KeyOnly @ns).State | Should -Be $null, $null
    }
}

Describe 'an instance' {
    It 'is linked with its providers and its dependents, each once' {
        $null = Add-ClusterResource Top -Group Web -ResourceType 'Generic Service' | Add-ClusterResourceDependency -Provider WebSvc
        $service = Get-One Resource WebSvc
        ($service | Get-CimAssociatedInstance -ResultClassName MSCluster_Resource).Name | Should -Be 'Cluster Disk 1', 'Top'
        ($service | Get-CimAssociatedInstance -ResultClassName MSCluster_Node).Name | Should -Be 'NODE1', 'NODE2'
        (Get-WmiObject -Query 'associators of {MSCluster_Resource="WebSvc"} where resultrole=Dependent resultclass=mscluster_resource' @ns).Name |
            Should -Be 'Cluster Disk 1'
    }

    It 'goes on through the pipe after a script has replaced its members' {
        $service = Get-One Resource WebSvc | Add-Member -Force -PassThru -NotePropertyMembers @{ State = 'Online'; Name = 'other' }
        $service.State | Should -Be 'Online'
        ($service | Get-CimAssociatedInstance -Association MSCluster_ResourceGroupToResource -KeyOnly).Name | Should -Be 'Web'
        $service.PSTypeNames[0] | Should -Be 'Microsoft.Management.Infrastructure.CimInstance#root/MSCluster/MSCluster_Resource'
    }

    It 'of WMI prints as a path that leads back to it, whatever its name has' {
        $null = Add-ClusterResource 'a\b "c" {d}: e''s' -Group Web -ResourceType 'Generic Service'
        $odd = Get-WmiObject MSCluster_Resource -Filter 'Name = "a\\b \"c\" {d}: e''s"' @ns
        "$odd" | Should -BeExactly '\\NODE1\root\MSCluster:MSCluster_Resource.Name="a\\b \"c\" {d}: e''s"'
        (Get-WmiObject -Query "ASSOCIATORS OF {$odd} WHERE ResultClass = MSCluster_ResourceGroup" @ns).Name | Should -Be 'Web'
        $odd.GetRelated('MSCluster_ResourceType').Name | Should -Be 'Generic Service'
        $odd.GetRelated().__CLASS | Should -Contain 'MSCluster_Cluster'
        $odd.Properties['state'].Value | Should -Be 3
        $filter = "PartComponent = '$($odd.__RELPATH -replace '[\\'']', '\$0')'"
        (Get-CimInstance MSCluster_ResourceGroupToResource -Filter $filter @ns).GroupComponent.Name | Should -Be 'Web'
    }

    It 'comes from this computer by the name <_>' -ForEach '.', 'localhost', '127.0.0.1', '::1' {
        $cluster = Get-WmiObject MSCluster_Cluster -ComputerName $_ @ns
        "$($cluster.Name) $($cluster.__SERVER)" | Should -Be 'LAB NODE1'
    }

    It 'that is deleted is not found' {
        $null = Add-ClusterGroup Gone
        $gone = Get-One ResourceGroup Gone
        Remove-ClusterGroup Gone -Force
        (Get-Failure { $gone | Get-CimInstance -ErrorAction Stop }).CategoryInfo.Category | Should -Be 'ObjectNotFound'
    }

    It 'that cannot be read is an error, and the others are listed' {
        Add-Fault --function ClusterResourceControl --error 31 --times 1
        $listed = Get-CimInstance MSCluster_Resource -Namespace root/MSCluster -ErrorVariable failures -ErrorAction SilentlyContinue
        $failures.Exception.ErrorCode | Should -Be 31
        $listed.Count | Should -Be ((Get-CimInstance MSCluster_Resource @ns).Count - 1)
    }
}
