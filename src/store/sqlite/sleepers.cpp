#include "store/sqlite/sleepers.hpp"

#include <chrono>
#include <mutex>
#include <new>
#include <utility>

namespace clus::store {

// Keeps a thread's entry in the line of waiters while this object lives. Construct and destroy it with the mutex held.
class Sleepers::InLine {
 public:
  InLine(Sleepers& line, Place& place) noexcept : line_(line), place_(place) {
    place_.behind_ = nullptr;
    place_.before_ = std::exchange(line_.last_, &place_);
    if (place_.before_ != nullptr) place_.before_->behind_ = &place_;
  }
  InLine(const InLine&) = delete;
  InLine& operator=(const InLine&) = delete;
  ~InLine() {
    (place_.behind_ != nullptr ? place_.behind_->before_ : line_.last_) = place_.before_;
    if (!is_first())
      place_.before_->behind_ = place_.behind_;
    else if (place_.behind_ != nullptr)
      place_.behind_->moved_.notify_all();
  }

  bool is_first() const noexcept { return place_.before_ == nullptr; }

 private:
  Sleepers& line_;
  Place& place_;
};

void Sleepers::wait(Place& place, std::int64_t limit_ms, const std::function<bool()>& is_over,
                    const std::function<void(std::int64_t)>& sleep_on_page) {
  using std::chrono::milliseconds;
  using std::chrono::steady_clock;
  const auto deadline = steady_clock::now() + milliseconds(limit_ms);
  std::unique_lock lock(mutex_);
  const InLine in_line(*this, place);
  while (!is_over()) {
    const std::int64_t left_ms = std::chrono::ceil<milliseconds>(deadline - steady_clock::now()).count();
    if (left_ms <= 0) return;
    if (!in_line.is_first()) {
      place.moved_.wait_for(lock, left_ms);
      continue;
    }
    on_page_ = &place;
    lock.unlock();
    sleep_on_page(left_ms);
    lock.lock();
    on_page_ = nullptr;
  }
}

bool Sleepers::nudge(Place& place) {
  const std::lock_guard lock(mutex_);
  place.moved_.notify_all();
  return on_page_ == &place;
}

void Sleepers::after_fork_in_child() noexcept {
  new (&mutex_) Mutex;
  last_ = nullptr;
  on_page_ = nullptr;
}

}  // namespace clus::store
