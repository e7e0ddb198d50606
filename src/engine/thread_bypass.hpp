#pragma once
// Lets one thread act for the test, while the other threads of its process stay under test. The PowerShell module uses
// it to refresh an object. Only one thread can do so at a time, so callers take turns. meet_faults.cpp implements it.
#include "engine/export_call.hpp"

namespace clus::engine {

// Adds to what the process bypasses, until the next call from any thread.
void bypass_function_faults_of_thread(Bypass calls);

}  // namespace clus::engine
