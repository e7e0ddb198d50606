#pragma once
// The operating system functions of clushost, implemented for POSIX and Windows.
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "host/contract/call.hpp"

namespace clus::host::system {

// Sets up this process for running a resource DLL: standard streams, and signal or crash handling. `channel` is the
// connection to the parent process. Returns the descriptor or handle to use for it, which is not inheritable.
std::intptr_t prepare(std::intptr_t channel);

void set_variable(const std::string& name, const std::string& value);
bool is_orphan();

// Loads this project's resutils library, then the resource DLL `file`, without searching for the file. A failure comes
// with an error message (cause::keep).
Result<void*> load(const std::string& file);

// The generic type of a DLL's exported function.
using Function = void (*)();
// Returns an exported function, or null. `stack_bytes` is the argument size in the x86 decorated name, as in _Name@24.
Function find(void* library, const std::string& name, int stack_bytes);
Function find_in_clusapi(const char* name);

// Returns whether the event is signalled, without waiting. A closed handle or descriptor counts as signalled.
bool is_signalled(Event event);

// Kills this process with its process group or job object. Runs no cleanup code of the DLL, because the DLL's threads
// may hold any lock.
[[noreturn]] void end();

}  // namespace clus::host::system
