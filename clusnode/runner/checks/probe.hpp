#pragma once
// One attempt of a TCP or HTTP health check. Connects only to the check's address, and follows no redirect.
#include <chrono>
#include <stop_token>
#include <string>

#include "base/health_check.hpp"

namespace clus::runner {

// Probes the service once. Returns an empty string if it is healthy, or else a clause that describes the problem and
// quotes only the status of the response. Returns soon after the deadline, or after the token is stopped.
std::string probe_service(const HealthCheck& check, std::chrono::steady_clock::time_point deadline,
                          const std::stop_token& token);

}  // namespace clus::runner
