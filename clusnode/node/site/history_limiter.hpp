#pragma once
// Bounds the memory and disk space that etcd uses for past writes, however large they were. Thread-safe.
//
//   - etcd keeps up to 6,000 whole Raft entries in memory, and not all versions can lower that. So large writes are
//     interleaved with empty ones, which push them out sooner.
//   - etcd's database holds all revisions since the last compaction, and the leader's daemon compacts only
//     periodically. So a daemon that writes much also compacts.
//   - Lease renewals are not in the local replica, which counts the written bytes. So they are compacted by number.
#include <cstdint>
#include <mutex>

#include "store/store.hpp"

namespace clus::node {

// Sends a no-op write through etcd's Raft log. The write creates no revision.
Status propose_nothing(store::Store& origin);

class HistoryLimiter {
 public:
  static constexpr std::int64_t kBytesPerChange = 8 << 10;  // average Raft entry size that thin_out() maintains

  // The burst of bytes, beyond kBytesPerChange per write, that is allowed before thin_out() sends empty writes.
  static constexpr std::int64_t kBurst = 16 << 20;

  explicit HistoryLimiter(store::Store& origin) : origin_(origin) {}

  // Sends empty writes that push large entries out of etcd's in-memory Raft log sooner. Call it before a write of
  // `bytes`.
  void thin_out(std::int64_t bytes);

  // Compacts etcd so that between one and two times `kept_bytes` of history remain. `written` and `revision` are the
  // local replica's current byte counter and revision.
  Status shorten_history(std::int64_t written, store::Revision revision, std::int64_t kept_bytes);

  // Compacts etcd's history of lease renewals, keeping the revisions before `revision` that fit in `kept_bytes`, but at
  // most about 100,000. Works in large steps, because each compaction scans all keys. Not thread-safe.
  Status drop_renewals(store::Revision revision, std::int64_t kept_bytes);

 private:
  struct Mark {
    std::int64_t written = 0;
    store::Revision revision = 0;  // the replica's revision when the mark was set; 0 if unset
  };

  store::Store& origin_;
  std::mutex mutex_;             // guards excess_ and mark_
  std::int64_t excess_ = 0;      // bytes written in excess of kBytesPerChange per write
  Mark mark_;                    // the point up to which shorten_history() compacts next
  store::Revision dropped_ = 0;  // revision up to which drop_renewals() has compacted
};

}  // namespace clus::node
