#pragma once
// Compacts a store's history to a limit in revisions and bytes. etcd leaves compaction to its operator, and has no
// limit in bytes.
#include <deque>

#include "store/store.hpp"

namespace clus::store {

// Limits the history of one store. One Compactor per store is enough; with several, the smallest limit applies.
class Compactor {
 public:
  Compactor(Store& store, Kept kept) : store_(store), kept_(kept) {}

  // Measures the changes since the last call, and compacts the store if its history exceeds the limits. The first call,
  // and the first after a store error, measures the existing history, up to the limit on revisions.
  Status run();

 private:
  struct Counted {
    Revision revision = 0;
    std::int64_t bytes = 0;  // total size of the changes up to this revision
  };

  Status begin();
  Result<Revision> oldest(Revision newest);
  Status follow();
  Status forget();

  Store& store_;
  const Kept kept_;
  std::deque<Counted> history_;  // running totals by revision, oldest first
  Revision compacted_ = 0;
};

}  // namespace clus::store
