#pragma once
// The table kv has one of two layouts. Both have the same columns and take the same statements, so every released library
// uses either, and goes on when the layout changes under it.
//
//   packed     WITHOUT ROWID: one b-tree has keys and values. That is the faster one for small values, and every database
//              begins so. But a search reads the whole of each row that it passes, to compare its key.
//   indexed    a table with an index of its keys. A search passes no value. A database gets it with its first large
//              value, and keeps it.
#include <cstddef>

#include "store/sqlite/database.hpp"
#include "store/store.hpp"

namespace clus::store {

inline constexpr std::size_t kLargeValue = 32 << 10;

// All of these are for use inside a transaction.

// Returns whether the table is packed and has a large value. Reads every row, but no value.
bool needs_index(Database& database);

// The same where no large value was there at this revision. Reads only the log since then, as a rule.
bool needs_index_since(Database& database, Revision revision);

// Gives the table the indexed layout, if it is packed. Returns false, and changes nothing, when the disk lacks the room.
bool make_indexed(Database& database);

}  // namespace clus::store
