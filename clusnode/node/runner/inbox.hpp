#pragma once
// A queue of callbacks through which other threads reach the Foreman, the state machine that only the main thread may
// use.
#include <condition_variable>
#include <functional>
#include <mutex>
#include <utility>
#include <vector>

#include "runner/core/foreman.hpp"

namespace clus::node {

class Inbox {
 public:
  using Note = std::function<void(runner::Foreman&)>;

  void post(Note note) {
    const std::lock_guard lock(mutex_);
    notes_.push_back(std::move(note));
    posted_.notify_one();
  }
  void wake() {
    post([](runner::Foreman&) {});
  }

  // Waits up to `wait_ms` for a callback, and then runs all queued callbacks.
  void run(Millis wait_ms, runner::Foreman& foreman) {
    std::unique_lock lock(mutex_);
    posted_.wait_for(lock, std::chrono::milliseconds(wait_ms), [this] { return !notes_.empty(); });
    const std::vector<Note> notes = std::exchange(notes_, {});
    lock.unlock();
    for (const Note& note : notes) note(foreman);
  }

 private:
  std::mutex mutex_;
  std::condition_variable posted_;
  std::vector<Note> notes_;
};

}  // namespace clus::node
