#pragma once
// Has the kernel kill this process at a time, also while the process is stopped.
#include <ctime>

#include "base/clock.hpp"

namespace clus::node {

// The clock of a shift. It goes on while the machine is suspended.
Millis boot_ms();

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
