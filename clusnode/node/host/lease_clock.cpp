#include "node/host/lease_clock.hpp"

#include <cstdint>
#include <ctime>

namespace clus::node {
namespace {

constexpr std::int64_t kMillisecond_ns = 1'000'000;

std::int64_t read_ns(clockid_t clock) {
  timespec now{};
  ::clock_gettime(clock, &now);
  return std::int64_t{now.tv_sec} * 1'000 * kMillisecond_ns + now.tv_nsec;
}

}  // namespace

Millis raw_ms() { return read_ns(CLOCK_MONOTONIC_RAW) / kMillisecond_ns; }
Millis boot_ms() { return read_ns(CLOCK_BOOTTIME) / kMillisecond_ns; }

Millis lease_ms() {
  for (;;) {
    const std::int64_t awake_ns = read_ns(CLOCK_MONOTONIC), suspended_ns = read_ns(CLOCK_BOOTTIME) - awake_ns;
    // Retry if the thread was preempted between the readings, which would look like a suspend.
    if (read_ns(CLOCK_MONOTONIC) - awake_ns < kMillisecond_ns)
      return (read_ns(CLOCK_MONOTONIC_RAW) + suspended_ns) / kMillisecond_ns;
  }
}

Millis boot_ms_before(Millis deadline_ms) {
  const Millis now_ms = boot_ms();
  return now_ms + (deadline_ms - lease_ms()) * 8 / 9;
}

}  // namespace clus::node
