#pragma once
// Lets one thread bypass injected faults, while the other threads of its process still trigger them. The PowerShell
// module uses this to refresh an object. Only one thread at a time can do so. Implemented in meet_faults.cpp.
#include "engine/export_call.hpp"

namespace clus::engine {

// Makes the calling thread bypass injected faults in `calls`, in addition to the process-wide setting. The next call of
// this function, from any thread, replaces this setting.
void bypass_function_faults_of_thread(Bypass calls);

}  // namespace clus::engine
