#pragma once
// A fair queue for processes that wait for the same lock: only one of them polls the lock at a time, and none starves.
//
// The lock itself is a file lock, which the system releases when its process dies. The queue only decides who tries it:
// a waiter takes a number, sleeps until it is at the head, polls until it gets the lock, and then advances the queue.
// Correctness does not depend on the queue. A dead or frozen head is skipped once its heartbeat stops.
//
// A writer that had to wait may find that its transaction is out of date. It then keeps its turn for a moment, to read
// again and retry. Otherwise, with many writers, it could conflict every time.
#include <chrono>
#include <functional>

#include "store/sqlite/shared_page.hpp"

namespace clus::store {

class Queue {
 public:
  // Uses the shared queue in `words`. `caller` is a unique ID with which this waiter can reserve the next turn, or 0 if
  // it never does.
  Queue(const SharedPage& page, QueueWords& words, std::uint32_t caller = 0) noexcept
      : page_(page), words_(words), caller_(caller) {}

  // Waits for the caller's turn, and calls `attempt`, which must try the lock without blocking, until it returns true.
  // Returns false only if no waiter at all has got the lock for `limit_ms`.
  bool wait(int limit_ms, const std::function<bool()>& attempt);

  // Like wait(), but always joins the queue, even an empty one, so that `attempt` runs only in the caller's turn. Use
  // it if a failed attempt can leave a partial lock.
  bool wait_in_line(int limit_ms, const std::function<bool()>& attempt);

  // Wakes the head of the queue after the lock was released. Without this call, the head notices at its next poll.
  void released() noexcept;
  void released_and_kept() noexcept;  // after releasing the lock, reserves the next turn for the caller's retry

 private:
  using Clock = std::chrono::steady_clock;

  bool is_kept_by_caller() const noexcept { return caller_ != 0 && words_.keeper.load() == caller_; }
  bool is_kept_by_other() const noexcept;
  bool come_back(const std::function<bool()>& attempt);
  std::uint32_t take_number() noexcept;
  bool wait_to_be_first(std::uint32_t number, Clock::duration limit) noexcept;
  bool try_as_first(std::uint32_t number, Clock::duration limit, const std::function<bool()>& attempt);
  void advance_to(std::uint32_t number) noexcept;

  const SharedPage& page_;
  QueueWords& words_;
  const std::uint32_t caller_;
};

}  // namespace clus::store
