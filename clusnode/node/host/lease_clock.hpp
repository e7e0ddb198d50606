#pragma once
// The clocks that time runner leases. They use CLOCK_MONOTONIC_RAW, because a time service can slew CLOCK_MONOTONIC and
// CLOCK_BOOTTIME by up to 10%.
#include "base/clock.hpp"

namespace clus::node {

// Returns CLOCK_MONOTONIC_RAW, which stops during a suspend. Used by the daemon that expires a lease, which must never
// overestimate the lease's age.
Millis raw_ms();

// Returns CLOCK_MONOTONIC_RAW plus the time spent suspended. Used by a lease's holder, which must never underestimate
// the lease's age.
Millis lease_ms();

// Returns CLOCK_BOOTTIME, which kernel timers support.
Millis boot_ms();

// Converts a lease_ms() deadline to a boot_ms() time that is not later, however the clock is slewed. The result is
// early by a ninth of the remaining time, so call this again as the deadline nears.
Millis boot_ms_before(Millis deadline_ms);

}  // namespace clus::node
