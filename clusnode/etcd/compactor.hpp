#pragma once
// Forgets the history that is not Kept. etcd leaves that to whoever runs the cluster, and has no limit in bytes.
#include <deque>

#include "store/store.hpp"

namespace clus::store {

// For one user of a store at a time. Two do no harm: the history is then as long as the shorter of their limits.
class Compactor {
 public:
  Compactor(Store& store, Kept kept) : store_(store), kept_(kept) {}

  // Counts what has changed since the last call, and compacts the store when that is too much. The first call counts the
  // history that is there. Errors are those of the store; the next call then begins anew.
  Status run();

 private:
  struct Counted {
    Revision revision = 0;
    std::int64_t bytes = 0;  // of all changes up to this revision
  };

  Status begin();
  Result<Revision> oldest(Revision newest);
  Status follow();
  Status forget();

  Store& store_;
  const Kept kept_;
  std::deque<Counted> history_;  // the oldest revision that is counted, and those after it
  Revision compacted_ = 0;
};

}  // namespace clus::store
