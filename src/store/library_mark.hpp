#pragma once
// Marks a transaction as that of a library that supports real clusters. A daemon lets no other transaction change a
// real cluster, because its sender would simulate the resources, or miscount the votes.
//
// Each write of a model::Transaction has a guard on a revision. That guard's `value` is unused but still transmitted,
// so it carries the mark, and all stores ignore it. The mark grants no permission.
#include <string_view>

#include "store/store.hpp"

namespace clus::store {

inline constexpr std::string_view kLibraryMark = "RV";

inline void add_library_mark(Txn& txn) {
  if (!txn.guards.empty()) txn.guards.front().value.append(kLibraryMark);
}

inline bool has_library_mark(const Txn& txn) {
  return !txn.guards.empty() && txn.guards.front().target == Guard::Target::ModRev &&
         txn.guards.front().value.starts_with(kLibraryMark);
}

}  // namespace clus::store
