#pragma once
// Judges a run with an injected fault by comparing it with the baseline runs, which have no fault. Pure.
// docs/guides/explore.md has the rules as tables. The checks come in this order:
//
// 1. Harmful actions, such as a reboot under a running role, count whatever the exit status is (conduct.hpp).
// 2. A run claims success if it exits with 0 and prints no --failure-text. That claim is false, whatever else the run
//    prints, if a monitor's alarm disappears or if the final cluster differs by more than the fault explains.
// 3. Changed output is a finding, doubtful or correct, depending on whether the program reports the error.
#include <optional>

#include "explore/trial.hpp"

namespace clusctl::explore {

struct Criteria {
  Lines failure_texts{};  // texts by which the program reports a failure; if empty, wording.hpp guesses
  std::optional<int> expected_status{};
  bool has_check = false;
  std::int64_t now_s = 0;
};

// Returns whether the trial must be compared with baseline runs, which have no injected fault, to be judged.
bool needs_comparison(const Trial& trial);

// Compares a trial with the baseline runs, and returns a finding, possibly doubtful, if the trial misbehaves. Ignores
// whatever varies among the baseline runs.
std::optional<Finding> compare(const Trial& trial, const std::vector<Trial>& undisturbed, const Criteria& criteria);

// Returns a finding if the program fails even without an injected fault, because the other runs then prove nothing. A
// nonzero exit status may be a monitor's intended alarm, so the finding is only doubtful if no API call failed and some
// other run exits with a different status (`has_other_status`).
std::optional<Finding> failure_of_undisturbed(const Trial& first, bool has_other_status, const Criteria& criteria);

}  // namespace clusctl::explore
