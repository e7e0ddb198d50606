#pragma once
// A notification port: the events of one cluster that somebody has registered for, one after the other. The log of the store
// is the queue: a port reads on when it is asked for an event and has none left of the last batch. So it has no thread, and
// takes no memory while nobody reads.
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "base/sync.hpp"
#include "notify/follower.hpp"
#include "notify/guest_thread.hpp"
#include "notify/registrations.hpp"
#include "notify/waitable.hpp"

namespace clus::notify {

struct Delivery {
  Event event;
  std::uintptr_t notify_key = 0;
};

inline constexpr std::int64_t kForever = -1;

// For any number of threads.
class Port : public std::enable_shared_from_this<Port> {
 public:
  explicit Port(Version version) : version_(version) {}
  ~Port() { close(); }
  Port(const Port&) = delete;
  Port& operator=(const Port&) = delete;

  Version version() const { return version_; }

  // From now on also what these ask for. The first call binds the port to its cluster.
  // InvalidParameter: it is another's. RpcServerUnavailable: the cluster is no more. InvalidHandle: the port is closed.
  // NoSystemResources: it would have too many, and gets none of these.
  Status add(const Source& source, std::vector<Registration> registrations);

  // A handle is closed with which somebody has registered. What has happened before is told first, then `last`; what ends with the
  // handle is told nothing more.
  void handle_closed(const void* handle, std::optional<Delivery> last);

  // Waits for an event and hands it to `take`, under the lock of the port. It is gone when `take` succeeds, else it is still
  // the next, and what `take` has returned is returned. WaitTimeout (0: nothing has happened by now); InvalidHandle: the port
  // was closed; RpcServerUnavailable: the cluster is gone, and so are its events, or the connection is refused for now.
  using Take = std::function<Status(const Delivery&)>;
  Status next(std::int64_t timeout_ms, const Take& take);

  // Returns whether the next event has been read from the store already.
  bool holds_event() {
    const std::lock_guard lock(mutex_);
    return !queue_.empty();
  }

  // Signalled while next() would not wait. It is the port's, and closed with it. From then on the port has a thread, which
  // reads on when no event is left.
  Result<void*> event_handle();

  // Whoever waits is told; no thread is left afterwards.
  void close();

 private:
  class Deadline;
  class Turn;
  struct Closing {
    store::Revision at = 0;              // the newest one then
    const void* handle = nullptr;
    std::optional<Delivery> last;
  };

  struct Queued {                        // an event is there once, however many registrations are told of it
    Delivery delivery;
    std::vector<std::uintptr_t> keys{};  // under which it is told after that, the next one last
  };

  Status wait(std::unique_lock<Mutex>& lock, const Deadline& deadline);
  Status turn(std::unique_lock<Mutex>& lock, const Deadline& deadline);
  Result<Step> step(std::unique_lock<Mutex>& lock, std::int64_t timeout_ms);
  std::int64_t settle(std::unique_lock<Mutex>& lock, std::int64_t at_most_ms);
  Status digest(Result<Step> step);
  void deliver(Step step);
  void deliver_next();
  void deliver(Event event);
  void pop() noexcept;
  void let_go();
  Result<store::Revision> newest(const Source& source);
  std::uint64_t changes() const { return follower_->source().store.change_count(); }
  void changed();
  void announce() noexcept;

  const Version version_;
  Mutex mutex_;                          // of everything below
  Condition moved_;
  Registrations registrations_;
  std::deque<Queued> queue_;             // empty only when nothing of the step is left
  Step step_;                  // the last one; its events come into the queue one by one
  std::size_t delivered_ = 0;            // of these
  std::deque<Closing> closings_;         // in front of which there may be something to tell
  std::unique_ptr<Follower> follower_;   // none: of no cluster yet. Used by the thread whose turn it is
  bool busy_ = false;                    // it is a thread's turn to follow; the others wait for what it finds
  std::uint64_t looked_at_ = 0;          // nothing has happened up to this count of the store's changes
  bool destroyed_ = false, closed_ = false;
  bool refused_ = false;                 // its connection is, after the last step
  bool lacks_state_ = false;             // the last step has failed, because the state was deleted
  Waitable waitable_;
  GuestThread thread_;
};

}  // namespace clus::notify
