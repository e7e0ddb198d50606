#pragma once
// The daemon's side of a copy: keeps the state of another store, the origin, in a folder of this machine, where every program
// reads it by make_copy_store().
//
//   - The copy has the keys, revisions and versions of the origin, and its changes from the revision on that the copy began
//     with. It begins with the state that the origin has at that moment.
//   - It goes on from where it stands, also after a restart or a crash, unless the origin has forgotten what follows. It begins
//     anew then, and when its newest revision is not one of the origin: that is another one, or was restored from a backup.
//   - Twice a second the origin is asked for its newest revision. The copy is current for 3 seconds after a question, once it
//     has that revision. So it is no longer when the daemon dies or is cut off, and programs wait, see make_copy_store().
#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "store/copy/usage.hpp"
#include "store/store.hpp"

namespace clus::store {

struct ReplicaOptions {
  // Names the origin, like the id of an etcd cluster, in up to 64 bytes: a copy of another one is replaced. Without a name, an
  // origin that was restored is not told from what it was when it makes the same change again at the copy's newest revision.
  std::string origin{};
  Kept kept{};  // of the copy, whatever the origin keeps; but no more than a sixteenth of its file system

  // Keys that begin so stay out of the copy and of its history; empty: none. A revision that changes nothing else is passed: the
  // copy has it, but no reader is disturbed, and it does not count for `kept`.
  Bytes left_out{};

  // Is told of each batch that the watch brings, with the keys that are left out. It must not wait.
  std::function<void(const Batch&)> overhear{};

  // Returns when the origin was last known to be there. With it, programs also wait for an origin that is too busy to answer.
  std::function<std::chrono::steady_clock::time_point()> last_contact{};

  // Is called whenever the origin has been reached anew, before readers are let in.
  std::function<void()> before_current{};
};

class Replica {
 public:
  virtual ~Replica() = default;  // stops; the copy stays

  // How far the copy is; 0: there is none yet. It may not be current.
  virtual Revision revision() const noexcept = 0;

  virtual Usage usage() const = 0;  // at that revision

  // The revision that reads tell: those after it have changed only keys that are left out.
  virtual Revision last_change() const noexcept = 0;
  virtual void await_change(Revision last, std::int64_t timeout_ms) = 0;  // until that is another one

  // Why the files of the copy cannot be written, such as DiskFull; None: they can.
  virtual Error fault() const noexcept = 0;

  // Waits until the copy is current and has this revision. WaitTimeout.
  virtual Status wait(Revision revision, std::int64_t timeout_ms) = 0;

  // The origin, for those who change it through this daemon: their change is in the copy at once when it is the next one, and
  // else soon after. What compact() forgets, the copy forgets, too. May be used from several threads, as long as the replica.
  virtual Store& origin() noexcept = 0;
};

// Follows `origin`, which outlives the replica, in a thread of its own. Makes the folder when it is missing. Who may enter it
// may read the copy: one that is made here is open to all users. Below /run no change waits for a disk. Busy: another daemon
// follows there. What fails later is logged and tried again.
Result<std::unique_ptr<Replica>> start_replica(Store& origin, const std::string& folder,
                                               const ReplicaOptions& options = {});

}  // namespace clus::store
