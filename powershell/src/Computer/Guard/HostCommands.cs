using System;
using System.Collections;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Classifies the cmdlets and Linux programs that read or change the real machine. A namesake from another source counts as a user's stub.
/// Whole modules are listed, to cover commands that a later Windows adds.
/// Windows programs are listed in management/preload/portable/windows_programs.cpp.
/// </summary>
internal static class HostCommands
{
    internal const string AllowVariable = "CLUSAPI_ALLOW_ON_HOST";
    internal const string Registry = "registry";
    internal const string Services = "services";

    private const string ReadingVerbs = "Get-* Test-* Find-* Measure-* Resolve-* Show-* Compare-* ConvertFrom-* ConvertTo-*";

    // Commands that do not change the machine despite their verbs, because they only build objects or open connections.
    private const string Harmless = "New-ScheduledTask New-ScheduledTask?* New-*Option New-JobTrigger New-DscChecksum Configuration";

    private const string ItemCmdlets = "*-Item *-ItemProperty Get-ItemPropertyValue Get-ChildItem Test-Path ?et-Acl";

    // The systemctl and sudo commands that are allowed to run, because the preloaded library redirects them to the simulated computer.
    private const string PowerWords = "reboot poweroff halt shutdown";

    // The third-party module that scripts usually install updates with. Its Install-WindowsUpdate is an alias of Get-WindowsUpdate, so that
    // cmdlet is not read-only.
    private const string UpdateModule = "PSWindowsUpdate";
    private const string UpdateCmdlet = "Get-WindowsUpdate";

    // The tables of linux_programs.h: the Linux programs in each category, such as "disks", and each program's read-only arguments.
    private static readonly Dictionary<string, string> Linux = ReadLinuxLists();
    private static readonly string Elevators = Linux["system"];

    private static readonly (string Subject, string Modules, string Cmdlets, string LinuxPrograms)[] Subjects =
    [
        ("disks", "Storage StorageBusCache StorageQoS StorageReplica iSCSI IscsiTarget MPIO BitLocker Deduplication FileServerResourceManager",
            "Clear-RecycleBin", Linux["disks"]),
        (Services, "WebAdministration IISAdministration",
            "New-Service Remove-Service Res*-Service Set-Service St*-Service Suspend-Service", Linux[Services]),
        (Registry, "", "New-EventLog Remove-EventLog Limit-EventLog", ""),
        ("networks", "Net* DnsClient DnsServer DhcpServer DcbQos Smb* NFS DFS? VpnClient HostNetworkingService Microsoft.WSMan.Management",
            "*able-PSRemoting *able-PSSessionConfiguration *register-PSSessionConfiguration Set-PSSessionConfiguration", Linux["networks"]),
        ("features", "ServerManager ServerManagerTasks Dism Appx *WindowsUpdate* ClusterAwareUpdating", "Get-HotFix", ""),
        ("system", "Hyper-V ScheduledTasks PSScheduledJob PSDesiredStateConfiguration *Defender PnpDevice MsDtc International " +
            "ADDSDeployment Microsoft.PowerShell.LocalAccounts",
            "*-Computer *able-ComputerRestore Reset-ComputerMachinePassword Set-Date Set-TimeZone Clear-EventLog " +
            "Invoke-CimMethod New-CimInstance Remove-CimInstance Set-CimInstance Invoke-WmiMethod Remove-WmiObject Set-WmiInstance " +
            "Get-ComputerInfo Get-Uptime Get-WinEvent Get-EventLog Get-Counter", Elevators),
    ];

    /// <summary>
    /// Returns the part of the real machine that a command reads or changes, such as "disks" or "services", or null if there is none.
    /// </summary>
    internal static string? SubjectOf(CommandInfo command)
    {
        if (command is ApplicationInfo program)
        {
            var isInstalled = Lists("/bin /sbin /usr/bin /usr/sbin", Path.GetDirectoryName(program.Path));
            return isInstalled ? Array.Find(Subjects, each => Lists(each.LinuxPrograms, program.Name)).Subject : null;
        }

        if (!IsOfSystem(command) || Lists(Harmless, command.Name)) return null;
        return Array.Find(Subjects, each => Lists(each.Modules, command.ModuleName) || Lists(each.Cmdlets, command.Name)).Subject;
    }

    internal static bool OnlyReads(CommandInfo command) => Lists(ReadingVerbs, command.Name) && command.Name != UpdateCmdlet;

    internal static bool OnlyReads(string program, string[] arguments)
    {
        if (arguments.Length == 0) return true;
        if (!Lists(Elevators, program))
        {
            return arguments.Any(word => Lists(Linux["*"], word) || (Linux.TryGetValue(program, out var own) && own.Split(' ').Contains(word)));
        }

        // Judge "sudo PROGRAM ..." by that program. Trust read-only arguments such as "status" only for known programs.
        var inner = Path.GetFileName(arguments[0]);
        return Subjects.Any(each => Lists(each.LinuxPrograms, inner))
            ? OnlyReads(inner, [.. arguments.Skip(1)])
            : Lists("cat --list --version --help", inner);
    }

    // Returns whether a systemctl or sudo command line is a reboot or shutdown, which is simulated. Only the first word after the options
    // counts, so "sudo virsh shutdown" does not.
    internal static bool IsSimulated(string program, string[] arguments)
    {
        var words = arguments.SkipWhile(word => word.StartsWith("-", StringComparison.Ordinal)).ToArray();
        if (words.Length == 0 || !Lists("systemctl sudo doas pkexec", program)) return false;
        return Lists(PowerWords, words[0]) || (program != "systemctl" && IsSimulated(words[0], [.. words.Skip(1)]));
    }

    /// <summary>
    /// Returns whether this is a built-in provider cmdlet, such as Set-Item, for which only the path shows whether it accesses the
    /// registry.
    /// </summary>
    internal static bool TakesItems(CmdletInfo cmdlet) => Lists(ItemCmdlets, cmdlet.Name) && IsOfSystem(cmdlet);

    internal static bool Lists(string patterns, string name) => patterns.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries)
        .Any(pattern => new WildcardPattern(pattern, WildcardOptions.IgnoreCase).IsMatch(name));

    internal static bool IsAllowed(string command, string subject) =>
        TestFolder.Variable(AllowVariable) is { } allowed && (Lists(allowed, command) || Lists(allowed, subject));

    private static Dictionary<string, string> ReadLinuxLists()
    {
        using var header = new StreamReader(typeof(HostCommands).Assembly.GetManifestResourceStream("linux_programs.h"));
        return Regex.Matches(header.ReadToEnd(), "{\"(.+?)\", \"(.+?)\"}").Cast<Match>()
            .ToDictionary(row => row.Groups[1].Value, row => row.Groups[2].Value.Replace(':', ' '));
    }

    private static bool IsOfSystem(CommandInfo command)
    {
        if (command is CmdletInfo && Lists($"Microsoft.PowerShell.* {UpdateModule}", command.ModuleName)) return true;
        if (command.Module is not { } module) return false;

        // Detect implicit-remoting proxies, through which PowerShell 7 loads some Windows modules from a temporary folder.
        var isProxy = module.PrivateData is IDictionary data && data.Contains("ImplicitRemoting");
        string?[] homes = [Path.GetDirectoryName(typeof(PSObject).Assembly.Location), SystemFolder("System32"), SystemFolder("SysWOW64")];
        var isInstalled = homes.Any(home => home != null && module.ModuleBase.StartsWith(home, StringComparison.OrdinalIgnoreCase));

        // Count only a system module's cmdlets and exported functions, because a read-only function may call private helpers with any verb.
        return (isProxy || isInstalled || module.Name == "CimCmdlets") && (command is CmdletInfo || module.ExportedFunctions.ContainsKey(command.Name));
    }

    private static string? SystemFolder(string name) => TestFolder.Variable("SystemRoot") is { } root ? Path.Combine(root, name) : null;
}
