#pragma once
// Reads the state from a folder that is not writable. The database cannot be opened normally there, because SQLite
// would create files beside it.
#include <memory>

#include "store/sqlite/state_folder.hpp"
#include "store/store.hpp"

namespace clus::store {

// Copies all rows into an in-memory store, which is empty if there is no database. Throws DatabaseCorrupt, or
// ReadFault, for example if a dead program left a write-ahead log that only a writer can recover.
std::unique_ptr<Store> read_snapshot(const StateFolder& folder);

}  // namespace clus::store
