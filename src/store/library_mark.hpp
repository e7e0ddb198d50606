#pragma once
// How a daemon tells the changes of a library that knows real clusters from those of a release that would simulate them.
//
// Every change of the model has a guard on a revision. Such a guard does not use its `value`, which travels to the daemon
// all the same. The mark stands there, so daemons of e3a016d and all stores ignore it. It is no permission.
#include "store/store.hpp"

namespace clus::store {

inline constexpr char kKnowsRealClusters = 'R';

inline void add_library_mark(Txn& txn) {
  if (!txn.guards.empty()) txn.guards.front().value.push_back(kKnowsRealClusters);
}

inline bool has_library_mark(const Txn& txn) {
  return !txn.guards.empty() && txn.guards.front().target == Guard::Target::ModRev &&
         txn.guards.front().value.starts_with(kKnowsRealClusters);
}

}  // namespace clus::store
