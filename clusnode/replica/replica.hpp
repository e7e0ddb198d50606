#pragma once
// The daemon's side of the local replica ("copy"): mirrors another store, the origin, into a folder on this machine,
// where programs read it through make_copy_store().
//
// - The replica has the origin's keys, revisions and versions. It starts from a snapshot of the origin, and logs the
//   changes from that revision on.
// - It resumes from its last revision, even after a restart or a crash. It is reloaded if the origin has compacted the
//   following revisions, or lacks the replica's newest one, because it is another store or was restored from a backup.
// - Twice a second, the daemon asks the origin for its newest revision. With that revision, the replica counts as
//   current for 3 seconds from the request. So it expires when the daemon dies or is cut off, and programs then wait.
#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "replica/usage.hpp"
#include "store/store.hpp"

namespace clus::store {

struct ReplicaOptions {
  // An ID of the replicated store, up to 64 bytes. The replica is reloaded when the ID changes. Without an ID, a
  // restore from backup can go unnoticed, if the store then repeats the replica's newest change at the same revision.
  std::string origin{};
  Kept kept{};  // how much history the replica keeps; capped at a sixteenth of its file system

  // Keys with this prefix are omitted from the replica and its history; empty omits none. A revision that changes only
  // such keys advances the replica's revision, but wakes no watch and does not count against `kept`.
  Bytes left_out{};

  // Called with each batch that the watch on the replicated store delivers, including keys that the replica omits.
  // Changes that a reload covers are skipped. Must not block.
  std::function<void(const Batch&)> overhear{};

  // Returns the time of the last contact with the replicated store. If set, readers keep waiting for a store that is
  // alive but too busy to answer.
  std::function<std::chrono::steady_clock::time_point()> last_contact{};

  // Called after each reconnection to the replicated store, before the replica is marked current.
  std::function<void()> before_current{};
};

class Replica {
 public:
  virtual ~Replica() = default;  // stops replicating, and leaves the files in place

  // Returns the revision that the replica has reached, or 0 if there is no replica yet. The replica may not be current.
  virtual Revision revision() const noexcept = 0;

  virtual Usage usage() const = 0;  // the replica's size at revision()

  // Returns the last revision that changed the replica, which is the revision that reads report. Later revisions
  // changed only keys that are not replicated.
  virtual Revision last_change() const noexcept = 0;
  // Waits until last_change() differs from `last`, or the timeout expires.
  virtual void await_change(Revision last, std::int64_t timeout_ms) = 0;

  // Returns why the replica's files cannot be written, such as DiskFull, or Error::None.
  virtual Error fault() const noexcept = 0;

  // Waits until the replica is current and has reached `revision`. Fails with WaitTimeout otherwise.
  virtual Status wait(Revision revision, std::int64_t timeout_ms) = 0;

  // Returns a wrapper of the replicated store, for writes through this daemon. A write that gets the replica's next
  // revision is applied to the replica at once; others arrive through the watch. compact() also compacts the replica.
  // Thread-safe, and valid as long as the replica.
  virtual Store& origin() noexcept = 0;
};

// Starts a thread that replicates `origin`, which must outlive the replica, into `folder`. Anyone who can enter the
// folder can read the replica; a missing folder is created open to all users. On a tmpfs, such as /run, no change waits
// for a disk. Fails with Busy if another daemon uses the folder. Later errors are logged and retried.
Result<std::unique_ptr<Replica>> start_replica(Store& origin, const std::string& folder,
                                               const ReplicaOptions& options = {});

}  // namespace clus::store
