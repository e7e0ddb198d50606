#pragma once
// etcd answers nobody while it applies a transaction, not even the renewal of a lease, and takes about a second for
// 75,000 deleted rows. So a deletion of very many rows on a site is made in several transactions. It is then not
// atomic: after a failure some rows are gone, and repeating the deletion completes it.
#include <cstddef>
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

inline constexpr std::size_t kMostRowsErasedAtOnce = 20'000;

// Returns whether there are too many rows below the prefix to erase them all. It has then erased some of them, and the
// caller has to commit that, and ask again in a new transaction. Always false in a state folder.
bool erase_surplus(Transaction& tx, const std::string& prefix);

}  // namespace clus::model
