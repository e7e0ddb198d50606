#pragma once
// The client side of the process that supervises resource DLLs: sends control codes to that supervisor, and detects its
// death.
#include "engine/engine.hpp"
#include "model/hosting/dll_calls.hpp"

namespace clus::engine {

// Sends a control code to a resource DLL, and waits for the reply. The wait also ends when the node or the supervisor
// is lost, or shortly after DeadlockTimeout. Errors that keep the code from reaching the DLL are returned as a reply,
// too.
model::DllReply call_dll(Engine& engine, model::ViewCache& views, model::DllCall call);

// If the process that supervises the cluster's resource DLLs has died, fails its resources and returns true.
bool bury_dead_supervisor(Engine& engine, const model::ClusterView& view);

}  // namespace clus::engine
