#pragma once
// The clocks of leases. A time service slews CLOCK_MONOTONIC and CLOCK_BOOTTIME by up to a tenth, but not these.
#include "base/clock.hpp"

namespace clus::node {

// For a daemon, which must not count more time than has passed. It stands still while the machine is suspended.
Millis raw_ms();

// For a runner, which must not count less. It goes on while the machine is suspended.
Millis lease_ms();

// CLOCK_BOOTTIME, for which the kernel has timers.
Millis boot_ms();

// Returns a time of boot_ms() that comes no later than this time of lease_ms(), however the clock is slewed from now on.
// It is early by a ninth of the wait, so ask again as the time approaches.
Millis boot_ms_before(Millis deadline_ms);

}  // namespace clus::node
