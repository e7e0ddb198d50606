#pragma once
// Keeps a series of reads at one revision while others write.
//
// Each read fetches the newest state, and the session undoes the changes made since its revision. The session reads
// each entry of the change log once, and keeps the earlier value of every changed key. It holds no lock and no database
// transaction, so it delays neither writers nor checkpoints. A store without a local change log is read directly at the
// old revision.
#include <map>
#include <memory>
#include <optional>

#include "store/store.hpp"

namespace clus::store {

// Provides reads at one fixed revision of a store. Not thread-safe.
class ReadSession {
 public:
  ReadSession(Store& store, Revision revision) : store_(store), revision_(revision), followed_(revision) {}

  // Converts `found`, a newer result of `query`, into the result at the session's revision. Fails with InvalidData if
  // the store's revision has gone back, or it has compacted changes that the session has not seen yet.
  Status rewind(const Range& query, RangeResult& found);

 private:
  Status follow(Revision newest);
  bool has_changed(const Range& query) const;
  RangeResult undo(const Range& query, std::vector<Kv> rows) const;

  Store& store_;
  const Revision revision_;
  Revision followed_;  // `earlier_` covers all changes up to this revision
  std::unique_ptr<Watch> changes_;
  // Each changed key's row as of `revision_`, or nullopt if the key did not exist then.
  std::map<Bytes, std::optional<Kv>> earlier_;
};

}  // namespace clus::store
