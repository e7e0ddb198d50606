#pragma once
// One attempt of a health check. It connects to the address of the check alone, and follows no redirection.
#include <chrono>
#include <stop_token>
#include <string>

#include "base/health_check.hpp"

namespace clus::runner {

// Returns what is wrong, as a clause that quotes nothing of the answer but its status; empty: the service is well.
// It returns soon after the deadline, or after the token is stopped.
std::string probe_service(const HealthCheck& check, std::chrono::steady_clock::time_point deadline,
                          const std::stop_token& token);

}  // namespace clus::runner
