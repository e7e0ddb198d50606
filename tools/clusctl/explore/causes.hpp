#pragma once
// Merges the findings of all runs by their cause. Pure.
//
// Each id is represented by its most telling run: the undisturbed one, or else one in which a single call fails. It joins
// an earlier cause if
//   - that run also has a finding of that cause, as when a null handle is passed on and the result is then wrong. A leak
//     only joins the leaks of the same run, and what happens without a disturbance stays apart
//   - or it has the same symptoms. An outage also fails later calls, so there one common symptom is enough.
// A doubt that would join a finding is dropped.
#include "explore/trial.hpp"

namespace clusctl::explore {

// It points into the trials.
struct Cause {
  const Finding* finding;
  const Trial* trial;
  std::vector<const Finding*> others{};  // one for each further id
  std::set<const Trial*> runs{};
};

struct Causes {
  std::vector<Cause> findings, doubts;
};

Causes causes_in(const std::vector<Trial>& trials);

}  // namespace clusctl::explore
