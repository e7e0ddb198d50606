#pragma once
// Groups the findings of all test runs by root cause, so that one bug is reported once. Pure.
//
// Each finding ID is represented by its clearest run: the run without a fault, or else a run in which a single call
// fails. The finding joins an earlier cause in two cases:
//   - Its run also has a finding of that cause, as when a null handle is passed on and the result is then wrong.
//   - Both have the same kind and symptoms. If the fault can affect several calls, one common symptom is enough.
// A leak joins only the leaks of its own run, and nothing joins a cause that occurs without a fault. A doubtful
// finding that would join a definite finding is dropped.
#include "explore/trial.hpp"

namespace clusctl::explore {

// One bug, with the finding and the run that represent it. The pointers refer to the trials passed to causes_in().
struct Cause {
  const Finding* finding;
  const Trial* trial;
  std::vector<const Finding*> others{};  // the merged findings, one for each additional finding ID
  std::set<const Trial*> runs{};
};

struct Causes {
  std::vector<Cause> findings, doubts;
};

Causes causes_in(const std::vector<Trial>& trials);

}  // namespace clusctl::explore
