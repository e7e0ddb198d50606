#pragma once
// Replaces shutdown.exe with a simulated shutdown. Runs in DllMain, before the program's first instruction.

namespace clus::preload {

// If this process is the system's shutdown.exe, applies its command line to the simulated computer and ends the
// process. The real program never runs: on Windows it can shut down in ways that the hooks miss, and under Wine it
// reports success without doing anything.
void replace_shutdown_program();

}  // namespace clus::preload
