#pragma once
// Works around a descriptor leak in Wine by caching the engine (the open state folder) after a program has closed its
// last handle. wineserver cannot close a file that another process has locked, so a program that keeps reopening the
// folder would exhaust the server's descriptors.
//
// An open folder cannot be deleted, so only a folder inherited from `clusctl` or a test fixture is cached; these keep
// it while the process runs. Caching starts after 100 opens, or at once for a program that runs as a node, since
// clusctl then always has the folder open.
//
// A change of the environment, the configuration file or the folder drops the cached engine. A process that caches has
// preloaded the library, and never unloads it. Callers hold the mutex of the Process.
#include <memory>

#include "engine/engine.hpp"

namespace clus::api {

// Returns the cached engine if its configuration is unchanged, and otherwise opens a new engine.
Result<std::shared_ptr<engine::Engine>> open_or_reuse_engine(engine::Engine::Storage storage);

void drop_kept_engine();

}  // namespace clus::api
