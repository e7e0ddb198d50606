#pragma once
// A timer that makes the kernel send this process SIGKILL at a deadline, even while the process is frozen.
#include <ctime>

#include "node/host/lease_clock.hpp"

namespace clus::node {

class KillTimer {
 public:
  KillTimer();  // throws if the kernel cannot create the timer
  ~KillTimer();
  KillTimer(const KillTimer&) = delete;
  KillTimer& operator=(const KillTimer&) = delete;

  void set(Millis at_ms);  // sets the deadline, in CLOCK_BOOTTIME; a past deadline kills the process at once

 private:
  timer_t timer_{};
};

}  // namespace clus::node
