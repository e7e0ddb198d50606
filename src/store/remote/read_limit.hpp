#pragma once
// Keeps one transaction from making the daemon read the same rows again and again. The state itself may be read as a
// whole, however large it is. Refusals are NoSystemResources, with a cause that names the limit.
#include <cstddef>

#include "store/store.hpp"

namespace clus::store::remote {

inline constexpr std::size_t kMostRepeatedBytes = 64u << 20;
inline constexpr std::size_t kMostOverlap = 4;

// Runs a transaction without guards and changes. Its answer may be kMostRepeatedBytes larger than the rows that it names.
Result<TxnResult> read_within_limit(Store& store, const Txn& reads);

// Checks any other transaction, whose answer cannot be measured before it is too late. kMostOverlap of its guards may
// name the same key, and as many reads of each branch.
Status check_overlap(const Txn& txn);

}  // namespace clus::store::remote
