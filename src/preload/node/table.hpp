#pragma once
// Makes a process that starts with CLUSAPI_COMPUTER_NAME see that simulated computer. Any other process only
// loses its ways to shut down a real computer. Only import slots change, and no code.
#include <windows.h>

namespace clus::preload {

// Call it once, when the imports of the program are bound.
void become_node();

// Hooks a module that has been loaded since, and its dependencies.
void hook_node_module(HMODULE module);

}  // namespace clus::preload
