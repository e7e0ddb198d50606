#pragma once
// An Alarm keeps the first failure of a running resource. It reports that failure to the runner only while armed: from
// a successful start until the next stop.
#include <mutex>
#include <utility>

#include "runner/processes/failures.hpp"

namespace clus::runner::processes {

class Alarm {
 public:
  explicit Alarm(Voice voice) : voice_(std::move(voice)) {}

  // Enables reporting, as the last step of a start. Throws instead if the resource has already failed.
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
