#pragma once
// Adds a health check to another driver. A start ends when the check passes for the first time.
#include <chrono>
#include <memory>
#include <optional>

#include "base/health_check.hpp"
#include "runner/driver.hpp"

namespace clus::runner {

// Returns the driver itself if there is no check. A check fails when no attempt succeeds within `patience`.
// A start fails with the first such check that ends `first_check` after the service began to run; 0: it waits on.
std::unique_ptr<Driver> with_health_check(std::unique_ptr<Driver> driver, const std::optional<HealthCheck>& check,
                                          std::chrono::milliseconds patience,
                                          std::chrono::milliseconds first_check = {});

// Returns 10 seconds, or down to 5 for a resource whose IsAlivePollInterval is shorter. 0 turns that poll off.
std::chrono::milliseconds patience_of_check(std::chrono::milliseconds is_alive_interval);

}  // namespace clus::runner
