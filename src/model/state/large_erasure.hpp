#pragma once
// etcd answers nobody while it applies a transaction, not even the renewal of a lease, and takes about a second for
// 75,000 deleted rows. So very many rows on a site are erased in several transactions. That is not atomic, and
// therefore only for rows that nobody can read any more, such as those of a condemned cluster.
#include <cstddef>
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

inline constexpr std::size_t kMostRowsErasedAtOnce = 20'000;

// Returns whether there are too many rows below the prefix to erase them all. It has then erased some of them, and the
// caller has to commit that, and ask again in a new transaction. Always false in a state folder.
bool erase_surplus(Transaction& tx, const std::string& prefix);

}  // namespace clus::model
