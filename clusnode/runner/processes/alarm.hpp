#pragma once
// The first failure of a resource that runs. It is voiced only from a start that succeeds until the next stop.
#include <mutex>
#include <utility>

#include "runner/processes/failures.hpp"

namespace clus::runner::processes {

class Alarm {
 public:
  explicit Alarm(Voice voice) : voice_(std::move(voice)) {}

  // Ends a start. It throws a failure that has come before.
  void arm() {
    const std::lock_guard lock(mutex_);
    if (failure_.status != Error::None) throw Failure(failure_.status, failure_.why);
    is_armed_ = true;
  }

  void disarm() {
    const std::lock_guard lock(mutex_);
    is_armed_ = false;
  }

  void reset() {
    const std::lock_guard lock(mutex_);
    is_armed_ = false;
    failure_ = {};
  }

  void raise(const Outcome& failure) {
    const std::lock_guard lock(mutex_);
    if (failure_.status != Error::None) return;
    failure_ = failure;
    if (is_armed_ && voice_.fails) voice_.fails(failure);
  }

  Outcome failure() const {
    const std::lock_guard lock(mutex_);
    return failure_;
  }

 private:
  const Voice voice_;
  mutable std::mutex mutex_;
  bool is_armed_ = false;
  Outcome failure_;
};

}  // namespace clus::runner::processes
