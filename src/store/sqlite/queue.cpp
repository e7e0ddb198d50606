#include "store/sqlite/queue.hpp"

#include <algorithm>

namespace clus::store {
namespace {

using namespace std::chrono_literals;

constexpr std::int64_t kTry_us = 500;        // poll interval of the queue's head, unless it is woken
constexpr std::int64_t kRarely_us = 20'000;  // poll interval of a waiter that others have skipped as dead

// Returns `to - from` as a signed number, for counters that wrap around.
std::int32_t distance(std::uint32_t from, std::uint32_t to) { return static_cast<std::int32_t>(to - from); }

// Returns the futex bit of a queue number, so that waking the new head wakes few other waiters.
std::uint32_t bit(std::uint32_t number) { return std::uint32_t{1} << (number % 32); }

// Measures how long a shared counter has kept its value.
class Unchanged {
 public:
  using Clock = std::chrono::steady_clock;

  explicit Unchanged(const std::atomic<std::uint32_t>& word) noexcept : word_(word), seen_(word.load()) {}
  Clock::duration time() noexcept {
    const std::uint32_t now = word_.load();
    if (now != seen_) {
      seen_ = now;
      since_ = Clock::now();
    }
    return Clock::now() - since_;
  }

 private:
  const std::atomic<std::uint32_t>& word_;
  std::uint32_t seen_;
  Clock::time_point since_ = Clock::now();
};

// Returns how long the waiter at position `place` waits for a heartbeat of the queue's head before skipping it as dead.
// The time allows for a busy machine, and is shorter near the front, so that an early waiter takes over.
Unchanged::Clock::duration patience(std::int32_t place) { return 200ms + std::min(place, 40) * 50ms; }

// Returns the monotonic time, which is comparable between processes.
std::uint32_t now_ms() {
  return static_cast<std::uint32_t>(
      std::chrono::duration_cast<std::chrono::milliseconds>(Unchanged::Clock::now().time_since_epoch()).count());
}
constexpr std::int32_t kKept_ms = 100;

}  // namespace

bool Queue::wait(int limit_ms, const std::function<bool()>& attempt) {
  if (is_kept_by_caller() && come_back(attempt)) return true;
  // Fast path: try the lock at once if the queue is empty.
  if (words_.next.load() == words_.first.load() && !is_kept_by_other() && attempt()) return true;
  return wait_in_line(limit_ms, attempt);
}

bool Queue::wait_in_line(int limit_ms, const std::function<bool()>& attempt) {
  const std::uint32_t number = take_number();
  const auto limit = std::chrono::milliseconds(limit_ms);
  return wait_to_be_first(number, limit) && try_as_first(number, limit, attempt);
}

// Tries the lock during the turn that the caller has reserved, and returns whether it got it. Polls, because a
// reservation does not exclude another process from holding the lock.
bool Queue::come_back(const std::function<bool()>& attempt) {
  while (is_kept_by_caller() && distance(now_ms(), words_.kept_until.load()) > 0) {
    if (attempt()) return true;
    sleep_while(page_, words_.released, words_.released.load(), kTry_us);
  }
  return false;
}

bool Queue::is_kept_by_other() const noexcept {
  const std::uint32_t keeper = words_.keeper.load();
  if (keeper == 0 || keeper == caller_) return false;
  const std::int32_t left = distance(now_ms(), words_.kept_until.load());
  // Ignore an expired reservation, whose holder may have died, and one too far ahead, which comes from a restored file.
  return left > 0 && left <= kKept_ms;
}

std::uint32_t Queue::take_number() noexcept {
  std::uint32_t next = words_.next.load();
  for (;;) {
    const std::uint32_t first = words_.first.load();
    // Take the next number, but at least `first`: `next` can lag behind if an older copy of the file was restored.
    const std::uint32_t mine = distance(next, first) > 0 ? first : next;
    if (words_.next.compare_exchange_weak(next, mine + 1)) return mine;
  }
}

bool Queue::wait_to_be_first(std::uint32_t number, Clock::duration limit) noexcept {
  Unchanged served(words_.served), beat(words_.beat);
  for (;;) {
    const std::uint32_t first = words_.first.load();
    const std::int32_t place = distance(first, number);
    if (place <= 0) return true;
    if (served.time() >= limit) return false;
    const auto left = patience(place) - beat.time();
    if (left <= Clock::duration::zero())
      advance_to(number);
    else
      sleep_while(page_, words_.first, first, std::chrono::ceil<std::chrono::microseconds>(left).count(), bit(number));
  }
}

bool Queue::try_as_first(std::uint32_t number, Clock::duration limit, const std::function<bool()>& attempt) {
  struct Next {  // advances the queue on every exit, even by an exception
    Queue& queue;
    std::uint32_t number;
    ~Next() { queue.advance_to(number + 1); }
  } const next{*this, number};
  Unchanged served(words_.served);
  for (;;) {
    const std::uint32_t released = words_.released.load();
    words_.beat.fetch_add(1);
    if (!is_kept_by_other() && attempt()) {
      words_.served.fetch_add(1);
      return true;
    }
    if (served.time() >= limit) return false;
    const bool passed_over = distance(number, words_.first.load()) > 0;
    sleep_while(page_, words_.released, released, passed_over ? kRarely_us : kTry_us);
  }
}

void Queue::advance_to(std::uint32_t number) noexcept {
  std::uint32_t first = words_.first.load();
  while (distance(first, number) > 0) {
    if (!words_.first.compare_exchange_weak(first, number)) continue;
    words_.beat.fetch_add(1);
    wake(words_.first, bit(number));
    return;
  }
}

void Queue::released_and_kept() noexcept {
  words_.kept_until.store(now_ms() + kKept_ms);
  words_.keeper.store(caller_);
}

void Queue::released() noexcept {
  std::uint32_t keeper = caller_;
  if (is_kept_by_caller()) words_.keeper.compare_exchange_strong(keeper, 0);
  if (words_.next.load() == words_.first.load()) return;
  words_.released.fetch_add(1);
  wake(words_.released);
}

}  // namespace clus::store
