#pragma once
// Adds a health check to another driver. A start ends when the check passes for the first time.
#include <chrono>
#include <memory>
#include <optional>

#include "base/health_check.hpp"
#include "runner/driver.hpp"

namespace clus::runner {

// Returns the driver itself if there is no check. A check fails when no attempt succeeds within `patience`.
std::unique_ptr<Driver> with_health_check(std::unique_ptr<Driver> driver, const std::optional<HealthCheck>& check,
                                          std::chrono::milliseconds patience = std::chrono::seconds(10));

}  // namespace clus::runner
