#pragma once
// Stamps the lines of the log with the clock of a test, and with the simulated computer of the process.
//
// The log cannot ask the store for the time, because the store logs. So whoever reads that clock passes it on, and a
// line has the offset that its process has seen last. Threads: any.
#include <cstdint>
#include <string>

namespace clus::log {

// How far the clock of the state folder is ahead of the system's.
void set_clock_offset(std::int64_t offset_ms) noexcept;
std::int64_t clock_offset_ms() noexcept;

// The function is called for each line, and must not log. An empty name is left out.
void set_computer_source(std::string (*name)()) noexcept;

}  // namespace clus::log
