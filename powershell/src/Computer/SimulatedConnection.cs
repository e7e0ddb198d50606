using System;
using System.Collections;
using System.Diagnostics;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Host;
using System.Management.Automation.Remoting;
using System.Management.Automation.Runspaces;
using System.Reflection;
using System.Threading;
using System.Threading.Tasks;

namespace Microsoft.FailoverClusters.PowerShell.Computers;

/// <summary>
/// Implements a remote session to a simulated computer as a child PowerShell process under clusctl, connected through pipes as by
/// Start-Job. So PowerShell itself serializes objects, expands $using: and carries the streams.
/// The process ends when the runspace closes or breaks. Neither Open nor the handler for that end runs on the cmdlet's thread, so they must
/// not write to a cmdlet's streams.
/// </summary>
public sealed class SimulatedConnection : RunspaceConnectionInfo
{
    internal const BindingFlags AnyMember = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    // How long a session survives the shutdown of its computer, so that a script block that restarts its own computer still returns, as on
    // Windows.
    private const int ShutdownGraceMs = 5000;

    private static readonly string[] Modules = { "FailoverClusters", "FailoverClusters.Computer", "FailoverClusters.Cim" };

    private readonly SimulatedComputer computer;

    // The session's PowerShellProcessInstance. It is created by reflection, because the reference assembly lacks this public class.
    private readonly object server = Activator.CreateInstance(
        typeof(Runspace).Assembly.GetType("System.Management.Automation.Runspaces.PowerShellProcessInstance"));

    internal SimulatedConnection(SimulatedComputer computer, string name, bool hasCredentials)
    {
        (this.computer, ComputerName) = (computer, name);
        SecondHop.MarkSession(Process.StartInfo.Environment, hasCredentials);
    }

    public override string ComputerName { get; set; }

    public override PSCredential? Credential { get; set; }

    public override AuthenticationMechanism AuthenticationMechanism { get; set; }

    public override string? CertificateThumbprint { get; set; }

    internal SessionWarnings Warnings { get; } = new();

    private Process Process => (Process)server.GetType().GetProperty(nameof(Process)).GetValue(server);

    /// <summary>
    /// Opens the session, and runs the optional startup <paramref name="script"/> in it. Throws PSRemotingTransportException if the
    /// computer is unreachable.
    /// </summary>
    internal PSSession Open(PSHost host, string? script)
    {
        try
        {
            computer.Reach();
        }
        catch (ClusterCmdletException failure)
        {
            const int cannotConnect = unchecked((int)0x80338126);
            throw new PSRemotingTransportException($"Connecting to remote server {ComputerName} failed with the following error message : " +
                $"WinRM cannot complete the operation. {failure.Message}") { ErrorCode = cannotConnect };
        }

        try
        {
            return Start(host, script);
        }
        catch
        {
            EndProcess();
            throw;
        }
    }

    /// <summary>
    /// Puts a session into the Broken state at once if its simulated computer has shut down, instead of waiting for clusctl to end it.
    /// </summary>
    internal static void BreakIfLost(PSSession session)
    {
        bool HasEnded() => session.Runspace.RunspaceStateInfo.State != RunspaceState.Opened;
        if (session.Runspace.ConnectionInfo is not SimulatedConnection connection || HasEnded() || !connection.computer.HasShutDown) return;
        connection.EndProcess();
        SpinWait.SpinUntil(HasEnded, 2 * ShutdownGraceMs);
    }

    /// <summary>Adds a session to PowerShell's session repository, so that Get-PSSession and Remove-PSSession find it.</summary>
    internal static void Register(PSSession session, PSCmdlet cmdlet)
    {
        var repository = typeof(PSCmdlet).GetProperty("RunspaceRepository", AnyMember).GetValue(cmdlet);
        repository.GetType().GetMethod("Add").Invoke(repository, [session]);
    }

    private PSSession Start(PSHost host, string? script)
    {
        var home = new SessionHome(computer.Name);
        RunOnComputer(Process.StartInfo);
        home.BeforeStart(Process.StartInfo.Environment);
        using var withoutHost = (Runspace)typeof(RunspaceFactory).GetMethod("CreateOutOfProcessRunspace", [typeof(TypeTable), server.GetType()])
            .Invoke(null, [null, server]);
        var runspace = RunspaceFactory.CreateRunspace(withoutHost.ConnectionInfo, host, UnsimulatedProperties.Register(TypeTable.LoadDefaultTypeFiles()));
        runspace.StateChanged += (_, change) =>
        {
            if (change.RunspaceStateInfo.State is not (RunspaceState.Closed or RunspaceState.Broken)) return;
            EndProcess();

            // Show the session's remaining warnings through the host, because no cmdlet has reported those of a job or interactive session.
            Warnings.Tell(warning => host.UI?.WriteWarningLine(warning), isLast: true);
        };
        BreakOnExit(runspace);
        runspace.Open();
        using (var shell = System.Management.Automation.PowerShell.Create())
        {
            shell.Runspace = runspace;
            shell.AddCommand("Import-Module").AddParameter("ErrorAction", "Stop")
                .AddArgument(Modules.Select(module => Path.Combine(Library.Folder, module + ".psd1")).ToArray()).Invoke();
            home.AfterStart(shell);
            if (script != null)
            {
                shell.Commands.Clear();
                shell.AddScript("try { . $args[0] } catch { throw \"$($args[1]) failed: $_\" }").AddArgument(script).AddArgument(HostCommands.ScriptVariable).Invoke();
            }
        }

        // Attach this connection to the runspace by reflection, because Windows PowerShell has no public way to create a session or set its
        // computer name.
        foreach (var field in runspace.GetType().GetFields(AnyMember).Where(field => field.FieldType == typeof(RunspaceConnectionInfo)))
        {
            field.SetValue(runspace, this);
        }

        return (PSSession)Activator.CreateInstance(typeof(PSSession), AnyMember, null, [runspace], null);
    }

    // Makes the runspace break promptly when the session's process exits. PowerShell first waits a minute for the dead process to confirm
    // the close, unless an exit occurs during that wait. So this method raises the Exited event again.
    private void BreakOnExit(Runspace runspace)
    {
        const int intervalMs = 50;
        async Task RepeatExit()
        {
            for (var waitedMs = 0; waitedMs < ShutdownGraceMs; waitedMs += intervalMs)
            {
                await Task.Delay(intervalMs).ConfigureAwait(false);
                if (runspace.RunspaceStateInfo.State is RunspaceState.Closed or RunspaceState.Broken) return;
                typeof(Process).GetMethod("OnExited", AnyMember).Invoke(Process, null);
            }
        }

        void OnFirstExit(object sender, EventArgs arguments)
        {
            Process.Exited -= OnFirstExit;
            _ = RepeatExit();
        }

        Process.Exited += OnFirstExit;
    }

    // Kills the session's process and waits for it, because Windows cannot delete the test's folder while clusctl has files open.
    private void EndProcess()
    {
        try
        {
            Process.Kill();
            Process.WaitForExit(ShutdownGraceMs);
        }
        catch (Exception ended) when (ended is InvalidOperationException or System.ComponentModel.Win32Exception)
        {
            // There is nothing to kill: the process has already exited, or never started.
        }
    }

    private void RunOnComputer(ProcessStartInfo start)
    {
        (start.GetType().GetProperty("ArgumentList")?.GetValue(start) as IList)?.Clear();
        start.Arguments = $"__agent --as \"{computer.Name}\" --grace {ShutdownGraceMs} --errors \"{Warnings.File}\" " +
            $"-- \"{start.FileName}\" -s -NoLogo -NoProfile";
        start.FileName = Path.Combine(Library.Folder, Library.OnWindows ? "clusctl.exe" : "clusctl");
        start.Environment[Startup.ComputerModule.SessionVariable] = Library.Folder;
    }
}
