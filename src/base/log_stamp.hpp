#pragma once
// Stamps log lines with the test's simulated time, and with the simulated computer on which the process runs.
//
// The log cannot ask the cluster database for the time, because the database code itself logs. Instead, code that reads
// the test clock calls set_clock_offset(), and each line uses the last offset that its process has seen. Thread-safe.
#include <cstdint>
#include <string>

namespace clus::log {

// Sets how far tests have advanced the simulated clock beyond the system clock. Log timestamps include this offset.
void set_clock_offset(std::int64_t offset_ms) noexcept;
std::int64_t clock_offset_ms() noexcept;

// Sets the function that supplies the computer name for each log line. The function must not log, and returns an empty
// string to omit the name.
void set_computer_source(std::string (*name)()) noexcept;

}  // namespace clus::log
