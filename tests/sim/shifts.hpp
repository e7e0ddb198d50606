#pragma once
// One run of shifts and locks on three machines whose clocks drift. Tenure, Closer, Locks and Foreman are the real ones.
// The planner is mad: it gives any order to any machine. Messages are lost and late, reads are stale, runners are killed
// and frozen, and starts and stops fail and hang. No lock may ever have two users. Then comes calm, and all has to run.
#include <cstdint>

namespace clus::sim {

// Throws Violation.
void run_shifts_seed(std::uint64_t seed, bool tracing);

}  // namespace clus::sim
