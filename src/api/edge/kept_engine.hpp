#pragma once
// Keeps the engine of a polling program open under Wine, although the program has closed its last handle.
//
// Wine's server cannot close a file while another process has a lock on it. So each time that a program opens and
// closes a state folder which is in use, descriptors stay there, until the server runs out of them.
//
// An open folder cannot be deleted. So only a folder is kept that the process has inherited from `clusctl` or a
// fixture, and which they delete after it has ended. A program on a node keeps it at once, because clusctl always has
// it open then. Any other program must first have opened it a hundred times.
//
// The configuration still counts as read anew: the engine is dropped if a variable, the configuration file or the
// folder has changed. Such a process has preloaded the library, and never unloads it.
// Threads: the caller holds the mutex of the Process.
#include <memory>

#include "engine/engine.hpp"

namespace clus::api {

// Returns the kept engine if a new one would be the same, and otherwise opens one.
Result<std::shared_ptr<engine::Engine>> open_or_reuse_engine(engine::Engine::Storage storage);

void drop_kept_engine();

}  // namespace clus::api
