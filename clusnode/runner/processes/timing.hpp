#pragma once
// The timeouts and poll intervals of a resource. They change only between two calls of its driver.
#include "base/clock.hpp"

namespace clus::runner {

struct Timing {
  Millis pending_ms = 180'000, deadlock_ms = 300'000;
  Millis looks_alive_ms = 5'000, is_alive_ms = 60'000;
  Millis first_check_ms = 0;  // time for a started service to pass its health check; 0: up to PendingTimeout
};

inline constexpr Timing kDefaultTiming{};

}  // namespace clus::runner
