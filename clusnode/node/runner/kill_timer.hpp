#pragma once
// Has the kernel kill this process at a time, also while the process is stopped.
#include <ctime>

#include "node/host/lease_clock.hpp"

namespace clus::node {

class KillTimer {
 public:
  KillTimer();  // throws
  ~KillTimer();
  KillTimer(const KillTimer&) = delete;
  KillTimer& operator=(const KillTimer&) = delete;

  void set(Millis at_ms);  // by boot_ms(); a time that has passed kills at once

 private:
  timer_t timer_{};
};

}  // namespace clus::node
