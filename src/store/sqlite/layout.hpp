#pragma once
// The two layouts of the table kv. Both have the same columns and accept the same statements, so every library version
// can use either, and keeps working when another process converts the table.
//
//   packed     WITHOUT ROWID: one b-tree has keys and values. Faster for small values, and the layout of every new
//              database. But a search reads each row that it passes in full, to compare its key.
//   indexed    a table with a separate index of keys, so a search reads no values. A database is converted for good
//              when it gets its first large value.
#include <cstddef>

#include "store/sqlite/database.hpp"
#include "store/store.hpp"

namespace clus::store {

inline constexpr std::size_t kLargeValue = 32 << 10;

// Returns whether the table kv needs a separate key index: it has none, and has a large value. Scans all rows, but
// reads no values. Call this and the following functions inside a transaction.
bool needs_index(Database& database);

// Returns the result of needs_index(), given that the table had no large value at `revision`. Usually reads only the
// change log since that revision.
bool needs_index_since(Database& database, Revision revision);

// Converts the table kv to the indexed layout, unless it has that already. Returns false, and changes nothing, if the
// disk lacks the space.
bool make_indexed(Database& database);

}  // namespace clus::store
