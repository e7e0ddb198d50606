#include "node/runner/kill_timer.hpp"

#include <algorithm>
#include <csignal>
#include <cstring>

#include "node/refusal.hpp"

namespace clus::node {

KillTimer::KillTimer() {
  sigevent event{};
  event.sigev_notify = SIGEV_SIGNAL;
  event.sigev_signo = SIGKILL;
  if (::timer_create(CLOCK_BOOTTIME, &event, &timer_) != 0)
    throw Refusal(std::string("Cannot create the lease timer: ") + std::strerror(errno) + ".");
}

KillTimer::~KillTimer() { ::timer_delete(timer_); }

void KillTimer::set(Millis at_ms) {
  at_ms = std::max<Millis>(at_ms, 1);  // 0 would disarm the timer
  const itimerspec time{{}, {at_ms / 1'000, at_ms % 1'000 * 1'000'000}};
  if (::timer_settime(timer_, TIMER_ABSTIME, &time, nullptr) != 0) ::raise(SIGKILL);
}

}  // namespace clus::node
