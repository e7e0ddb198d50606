#pragma once
// Adds a TCP or HTTP health check to another driver. A start completes only when the check first passes.
#include <chrono>
#include <memory>
#include <optional>

#include "base/health_check.hpp"
#include "runner/driver.hpp"

namespace clus::runner {

// Wraps `driver` with the health check, or returns it unchanged if `check` is unset. A check fails if no attempt
// succeeds within `patience`. start() repeats failed checks until `first_check` has elapsed or, if that is 0, until it
// is cancelled.
std::unique_ptr<Driver> with_health_check(std::unique_ptr<Driver> driver, const std::optional<HealthCheck>& check,
                                          std::chrono::milliseconds patience,
                                          std::chrono::milliseconds first_check = {});

// Returns how long a health check keeps trying: IsAlivePollInterval, clamped to between 5 and 10 seconds. An interval
// of 0, which disables that poll, gives 10 seconds.
std::chrono::milliseconds patience_of_check(std::chrono::milliseconds is_alive_interval);

}  // namespace clus::runner
