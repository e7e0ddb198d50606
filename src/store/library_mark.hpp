#pragma once
// Marks a transaction with the capabilities of the library that sends it, so that a daemon can keep older libraries
// from changing a real cluster. They would simulate its resources, or miscount its votes.
//
// Each write of a model::Transaction has a guard on a revision. That guard's `value` is unused but still transmitted,
// so it carries the mark, and all stores and the daemons of 0.1.0 (e3a016d) ignore it. The mark grants no permission.
#include <string_view>

#include "store/store.hpp"

namespace clus::store {

// The capability marks, oldest first. Each extends the previous one, so a prefix test also accepts newer libraries.
inline constexpr std::string_view kKnowsRealClusters = "R", kKnowsSiteVotes = "RV";

inline void add_library_mark(Txn& txn, std::string_view mark = kKnowsSiteVotes) {
  if (!txn.guards.empty()) txn.guards.front().value.append(mark);
}

inline bool has_library_mark(const Txn& txn, std::string_view mark) {
  return !txn.guards.empty() && txn.guards.front().target == Guard::Target::ModRev &&
         txn.guards.front().value.starts_with(mark);
}

}  // namespace clus::store
