#pragma once
// Erases a very large number of rows from etcd in several transactions. etcd answers no request, not even a lease
// renewal, while it applies a transaction, and takes about a second to delete 75,000 rows. The erasure is not atomic,
// so use it only for rows that no program can read any more, such as the rows of a cluster marked for deletion.
#include <cstddef>
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr std::size_t kMostRowsErasedAtOnce = 20'000;

// Erases one batch of rows and returns true if there are too many rows below `prefix` for one transaction. The caller
// must then commit, and call again in a new transaction. Always returns false for a local, unreplicated store.
bool erase_surplus(Transaction& tx, const std::string& prefix);

}  // namespace clus::model
