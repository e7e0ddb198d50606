#pragma once
// Under Wine, keeps the engine (the open state folder) of a polling program after its last handle is closed.
//
// wineserver cannot close a file while another process has a lock on it. So each open and close of a state folder that
// is in use leaks descriptors, until the server runs out.
//
// An open folder cannot be deleted, so a folder is kept only if it was inherited from `clusctl` or a fixture, which
// delete it after the process ends. A program that runs as a node keeps the folder at once, because clusctl always has
// it open then. Other programs must first open it 100 times.
//
// The engine is dropped if a variable, the configuration file or the folder has changed, so the configuration still
// appears to be reread. A process that keeps an engine has preloaded the library, and never unloads it.
// Threads: the caller holds the mutex of the Process.
#include <memory>

#include "engine/engine.hpp"

namespace clus::api {

// Returns the cached engine if its configuration is unchanged, and otherwise opens a new engine.
Result<std::shared_ptr<engine::Engine>> open_or_reuse_engine(engine::Engine::Storage storage);

void drop_kept_engine();

}  // namespace clus::api
