#pragma once
// What a program has to do with the supervisor of resource DLLs: it sends it control codes, and notices its death.
#include "engine/engine.hpp"
#include "model/hosting/dll_calls.hpp"

namespace clus::engine {

// Sends a control code to a resource DLL, and waits for the reply. The wait ends when the node or the supervisor is lost,
// and a little after DeadlockTimeout. Whatever keeps the code from the DLL is a reply, too.
model::DllReply call_dll(Engine& engine, model::ViewCache& views, model::DllCall call);

// Lets the resources of a supervisor fail if its process is gone. Returns whether it has done so.
bool bury_dead_supervisor(Engine& engine, const model::ClusterView& view);

}  // namespace clus::engine
