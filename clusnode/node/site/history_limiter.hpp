#pragma once
// Keeps what etcd holds of past changes small, however large they were. May be used from several threads.
//
//   - etcd's memory has the last 6,000 changes whole, and no flag lowers that in all versions. So large changes are
//     thinned out with empty ones, which push them out.
//   - etcd's database has all changes since the last compaction, and the leader's daemon compacts only now and then.
//     So whoever writes much compacts, too.
//   - Renewals are in no copy, where changes are counted. So they are compacted by their number.
#include <cstdint>
#include <mutex>

#include "store/store.hpp"

namespace clus::node {

// Sends a change through etcd's log that changes nothing and makes no revision.
Status propose_nothing(store::Store& origin);

class HistoryLimiter {
 public:
  static constexpr std::int64_t kBytesPerChange = 8 << 10;  // the average that thin_out() keeps
  static constexpr std::int64_t kBurst = 16 << 20;          // bytes that may exceed that average

  explicit HistoryLimiter(store::Store& origin) : origin_(origin) {}

  // To be called before a change of so many bytes is sent.
  void thin_out(std::int64_t bytes);

  // `written` and `revision` are those of the copy now. Leaves between one and two times `kept_bytes` of history.
  Status shorten_history(std::int64_t written, store::Revision revision, std::int64_t kept_bytes);

  // Leaves the last Kept::revisions before `revision`, or as many renewals as `kept_bytes` has room for. Compacts in
  // large steps, because each compaction goes through all keys. One thread at a time.
  Status drop_renewals(store::Revision revision, std::int64_t kept_bytes);

 private:
  struct Mark {
    std::int64_t written = 0;
    store::Revision revision = 0;  // 0: none yet
  };

  store::Store& origin_;
  std::mutex mutex_;             // guards the members below
  std::int64_t excess_ = 0;      // bytes beyond the average
  Mark mark_;                    // the next compaction goes up to here
  store::Revision dropped_ = 0;  // renewals before this revision are gone
};

}  // namespace clus::node
