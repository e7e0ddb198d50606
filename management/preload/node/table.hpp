#pragma once
// Installs the hooks that simulate computers, by patching import slots. A process with CLUSAPI_COMPUTER_NAME sees that
// simulated computer as its own. Every process can reach simulated computers by name, and cannot shut down a real one.
//
// become_node() runs in DllMain, and hook_node_module() on the thread that loads a DLL. Hooks are never removed.
#include <windows.h>

namespace clus::preload {

// Hooks the program and its DLLs, and drops the shutdown privilege. Call this once, after the program's imports are
// bound.
void become_node();

// Hooks the imports of a newly loaded module and of its dependencies.
void hook_node_module(HMODULE module);

// Installs the registry hooks on the first call, and returns whether they are installed. A process that does not run as
// a node needs the hooks only to read a simulated computer's registry.
bool intercept_registry();

}  // namespace clus::preload
