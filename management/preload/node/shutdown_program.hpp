#pragma once
// Stands in for shutdown.exe. DllMain calls it, before the first instruction of the program.

namespace clus::preload {

// If this process is the system's shutdown.exe, does its work on the simulated computer and ends the process. The
// program itself never runs: that of Windows has more ways to shut down than the hooks cover, and that of Wine reports
// success without doing anything.
void replace_shutdown_program();

}  // namespace clus::preload
