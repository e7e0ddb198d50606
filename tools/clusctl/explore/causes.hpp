#pragma once
// Groups the findings (detected misbehaviors) of all test runs by root cause, so that one bug is reported once.
//
// Each finding is judged by its clearest run: the run without a fault, or else a run in which a single call fails. The
// finding is merged into an earlier cause if:
//   - that run also has a finding of the cause, as when a null handle is passed on and the result is then wrong; or
//   - both have the same kind and symptoms. If the fault can affect several calls, one common symptom is enough.
// Leaks merge only with leaks of the same run, and nothing merges into a cause that occurs without a fault. An
// uncertain finding that would merge into a definite one is dropped.
#include "explore/trial.hpp"

namespace clusctl::explore {

// One bug, with the finding and the run that represent it. The pointers refer to the trials passed to causes_in().
struct Cause {
  const Finding* finding;
  const Trial* trial;
  std::vector<const Finding*> others{};  // further findings with the same root cause, one per ID
  std::set<const Trial*> runs{};
};

struct Causes {
  std::vector<Cause> findings, doubts;
};

Causes causes_in(const std::vector<Trial>& trials);

}  // namespace clusctl::explore
