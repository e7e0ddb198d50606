#pragma once
// Sends control codes to the supervisor, the process that runs resource DLLs, and detects the death of that process.
#include "engine/engine.hpp"
#include "model/hosting/dll_calls.hpp"

namespace clus::engine {

// Sends a control code to a resource DLL, and waits for the reply. Returns an error reply if the code cannot be
// delivered, if the node or the DLL's supervisor is lost, or shortly after DeadlockTimeout.
model::DllReply call_dll(Engine& engine, model::ViewCache& views, model::DllCall call);

// If the process that supervises the cluster's resource DLLs has died, fails its resources and returns true.
bool bury_dead_supervisor(Engine& engine, const model::ClusterView& view);

}  // namespace clus::engine
