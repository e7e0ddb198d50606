#pragma once
// What the host program asks of the system.
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "host/contract/call.hpp"

namespace clus::host::system {

// Makes this process fit for foreign code. Returns the channel under a number that its children do not inherit.
std::intptr_t prepare(std::intptr_t channel);

void set_variable(const std::string& name, const std::string& value);
bool is_orphan();

// Loads exactly this file, after our own resutils. A failure has a cause.
Result<void*> load(const std::string& file);

// Returns an exported function, or null. `stack_bytes` finds its decorated name on x86.
using Function = void (*)();
Function find(void* library, const std::string& name, int stack_bytes);
Function find_in_clusapi(const char* name);

// Also one that is not valid counts as signalled.
bool is_signalled(Event event);

// Ends this process and all that it has started. Nothing more of the DLL runs, since its threads may hold any lock.
[[noreturn]] void end();

}  // namespace clus::host::system
