#pragma once
// Starts trials and judges them. Each is a process, `clusctl explore --only`, because a process has one state folder.
#include <mutex>

#include "command.hpp"
#include "explore/comparison.hpp"
#include "explore/places.hpp"
#include "gap_report.hpp"
#include "process.hpp"

namespace clusctl::explore {

// Tells such a process that it works for another clusctl, and names the file of its input.
inline constexpr const char* kTrialVariable = "CLUSCTL_TRIAL_INPUT";
inline constexpr const char* kInterrupted = "clusctl was interrupted";

// Returns the options that decide how a trial goes, as the words of a command line. --timeout is not among them.
std::vector<std::string> options_of_trial(const Call& call);

class Runs {
 public:
  explicit Runs(const Call& call);

  std::string input_file() const { return folder_.path() + "/input"; }

  // Runs one trial to its end. Throws a Failure if it has no result. Threads: any, each with a `slot` of its own.
  Trial start(const std::string& disturbance, unsigned long timeout_ms, std::size_t slot = 0,
              bool shows_warnings = false) const;

  // Runs the command without a disturbance, and compares with that from now on. It comes before any start().
  const Trial& add_undisturbed(bool shows_warnings = false);
  void forget_undisturbed() { undisturbed_.clear(); }

  // Completes the findings, and drops those that the user has turned off. May be repeated.
  // Threads: any, but not during add_undisturbed() or forget_undisturbed().
  void judge(Trial& trial);

  // Gives the first trial a finding if the command fails without a disturbance.
  void judge_undisturbed(std::vector<Trial>& trials);

  // Does both for an undisturbed trial without others, whose nonzero status may therefore be an alarm.
  void judge_alone(Trial& trial);

  void warn_of_unused_suppressions() const;

 private:
  bool is_turned_off(const Finding& finding);
  void locate_and_filter(Trial& trial);

  const Call& call_;
  Criteria criteria_;
  const OwnStateFolder folder_;  // holds the output of the trials, and ends them if this process is killed
  const MergedGaps gaps_{folder_.path()};
  std::vector<Trial> undisturbed_;
  std::mutex mutex_;  // of the following
  Places places_;
  std::set<std::string> used_suppressions_;
};

}  // namespace clusctl::explore
