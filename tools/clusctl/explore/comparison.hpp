#pragma once
// Judges a disturbed run by the undisturbed runs. Pure. docs/guides/explore.md has the rules as tables.
//
// Harm that the program has done on its way counts whatever it says afterwards: see conduct.hpp.
// A run claims success if it exits with 0, and prints none of the user's failure texts. Evidence against that claim
// comes first, and no message excuses it: an alarm that is lost, or a cluster that differs by more than the disturbance
// explains. Only then does output count, where words decide between a finding, a doubt and a proper report.
#include <optional>

#include "explore/trial.hpp"

namespace clusctl::explore {

struct Criteria {
  Lines failure_texts{};  // how the program reports a failure; empty: wording.hpp guesses
  std::optional<int> expected_status{};
  bool has_check = false;
  std::int64_t now_s = 0;
};

// Returns whether the verdict needs undisturbed runs.
bool needs_comparison(const Trial& trial);

// Returns a finding, which may be doubtful. What varies among the undisturbed runs does not count.
std::optional<Finding> compare(const Trial& trial, const std::vector<Trial>& undisturbed, const Criteria& criteria);

// Returns a finding if the command fails without a disturbance, because its disturbed runs then prove nothing. A nonzero
// status may be an alarm, and is only doubtful, if no call has failed, and if errors lead to another status.
std::optional<Finding> failure_of_undisturbed(const Trial& first, bool has_other_status, const Criteria& criteria);

}  // namespace clusctl::explore
