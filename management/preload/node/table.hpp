#pragma once
// Makes a process that starts with CLUSAPI_COMPUTER_NAME see that simulated computer. Any other process reaches
// simulated computers by their names, and loses its ways to shut down a real one. Only import slots change, and no code.
//
// become_node() runs in DllMain, and hook_node_module() on the thread that loads a DLL. Hooks are never removed.
#include <windows.h>

namespace clus::preload {

// Call it once, when the imports of the program are bound.
void become_node();

// Hooks a module that has been loaded since, and its dependencies.
void hook_node_module(HMODULE module);

// Hooks the registry at its first call, and returns whether that has worked. A process that is no node needs it only
// for another computer's registry.
bool intercept_registry();

}  // namespace clus::preload
