#pragma once
// Protects the host from the processes of a PowerShell session on a simulated computer, which CLUSAPI_REMOTE_SESSION
// marks. powershell/src/Computer/Guard does the same for cmdlets. The aim is to stop careless scripts, not hostile ones.
//
// - A program of Windows that changes the system ends before its first instruction, however it was started.
// - Every other program gets the host's keys and services without the rights to change them, so Windows itself refuses.
//
// CLUSAPI_ALLOW_ON_HOST lifts both for the programs and subjects that it lists. The second rule also holds outside a
// session, for a request that names the program's own node: see host_access.hpp.
#include <windows.h>

#include "preload/host_access.hpp"

namespace clus::preload::session {

// Ends this process with a message and ERROR_ACCESS_DENIED, if its command line would change the host. On a node outside
// a session, it only records the change.
void check_own_program();

// Windows PowerShell takes no startup hook, so it counts as a gap. powershell/computer/Protect-Children.ps1 ends that.
void mark_windows_powershell();

bool protects_registry(Addressed addressed);

// Each returns those of the requested rights that this process may have on the host.
DWORD key_rights(DWORD requested, Addressed addressed);
DWORD manager_rights(DWORD requested, Addressed addressed);
DWORD service_rights(DWORD requested, Addressed addressed);

}  // namespace clus::preload::session
