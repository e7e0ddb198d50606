#pragma once
// One run of orders and reports. Some resources are simulated and meet stored faults; the others have the runners of
// runners.hpp. People give commands, nodes come and go, and the disk fails. Then comes calm. referee.hpp judges.
#include <cstdint>

namespace clus::sim {

// Throws Violation.
void run_reports_seed(std::uint64_t seed, bool tracing);

}  // namespace clus::sim
