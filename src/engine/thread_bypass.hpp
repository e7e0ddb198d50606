#pragma once
// Lets one thread at a time ignore injected faults, while the other threads of its process still trigger them. The
// PowerShell module uses this to refresh an object. Implemented in meet_faults.cpp.
#include "engine/export_call.hpp"

namespace clus::engine {

// Makes this thread's API calls of the kind `calls` ignore injected faults, in addition to the process-wide setting.
// Replaces the setting of any thread that called this function before.
void bypass_function_faults_of_thread(Bypass calls);

}  // namespace clus::engine
