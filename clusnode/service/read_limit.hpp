#pragma once
// Limits how often one transaction can make the daemon read the same rows. Reading the whole state once is always
// allowed. A transaction over the limit fails with NoSystemResources, and a message that names the limit.
#include <cstddef>

#include "store/store.hpp"

namespace clus::store::remote {

inline constexpr std::size_t kMostRepeatedBytes = 64u << 20;
inline constexpr std::size_t kMostOverlap = 4;

// Runs a transaction that has only reads. Fails if its result would exceed the size of the distinct rows by more than
// kMostRepeatedBytes.
Result<TxnResult> read_within_limit(Store& store, const Txn& reads);

// Checks a transaction with guards or writes, whose result cannot be measured before it runs. Fails if more than
// kMostOverlap guards, or reads of one branch, cover the same key.
Status check_overlap(const Txn& txn);

}  // namespace clus::store::remote
