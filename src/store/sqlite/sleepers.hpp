#pragma once
// The threads of one process that wait for a change of one store. Nobody can wake a single one of those who sleep on a page
// that processes share. So only the first sleeps there, and the others stand in line behind it. Each wakes the next when it
// leaves. Ending the wait of one thread then costs the same however many there are.
#include <cstdint>
#include <functional>

#include "base/sync.hpp"

namespace clus::store {

class Sleepers {
 public:
  // For one thread at a time.
  class Place {
    friend class Sleepers;
    Condition moved_;
    Place* before_ = nullptr;
    Place* behind_ = nullptr;
  };

  // Returns when `is_over()` holds or the time has passed. A change of the store that ends one wait must end those of all who came
  // earlier. The first in line calls `sleep_on_page(limit_ms)`, which may return early.
  void wait(Place& place, std::int64_t limit_ms, const std::function<bool()>& is_over,
            const std::function<void(std::int64_t)>& sleep_on_page);

  // Lets the thread at this place ask `is_over()` again. Returns true if it sleeps on the page: the caller wakes it there.
  bool nudge(Place& place);

  void after_fork_in_child() noexcept;  // which has none of the threads

 private:
  class InLine;

  Mutex mutex_;
  Place* last_ = nullptr;
  const Place* on_page_ = nullptr;
};

}  // namespace clus::store
