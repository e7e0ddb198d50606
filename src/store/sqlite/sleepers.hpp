#pragma once
// Queues the threads of one process that wait for a change of one store. A futex in a shared page cannot wake one
// particular thread. So only the first thread sleeps on the page, and the others wait in line, each waking the next
// when it leaves. Cancelling one thread's wait then has a constant cost.
#include <cstdint>
#include <functional>

#include "base/sync.hpp"

namespace clus::store {

class Sleepers {
 public:
  // A thread's entry in the line of waiters. Only one thread at a time may use a Place.
  class Place {
    friend class Sleepers;
    Condition moved_;
    Place* before_ = nullptr;
    Place* behind_ = nullptr;
  };

  // Waits until `is_over()` returns true or `limit_ms` has passed. The first thread in line calls `sleep_on_page`,
  // which may return early. A store change that ends one thread's wait must also end the waits of all earlier threads.
  void wait(Place& place, std::int64_t limit_ms, const std::function<bool()>& is_over,
            const std::function<void(std::int64_t)>& sleep_on_page);

  // Wakes the thread at `place`, so that it re-evaluates `is_over()`. Returns true if that thread sleeps on the shared
  // page, where the caller must wake it.
  bool nudge(Place& place);

  void after_fork_in_child() noexcept;  // empties the line, because the child has none of the waiting threads

 private:
  class InLine;

  Mutex mutex_;
  Place* last_ = nullptr;
  const Place* on_page_ = nullptr;
};

}  // namespace clus::store
