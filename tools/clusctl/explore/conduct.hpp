#pragma once
// What a program did to computers and roles, and how that differs from its undisturbed runs. Pure.
//
//   Shutdown      it shut down or restarted a computer
//   Interruption  it did that, or stopped the cluster service, under a running role
//   Offline       it took a running role offline that it had not created itself
//   Overlap       it took a node down while one that it had restarted was not ready again
//
// Only the program's calls count, so a disturbance never appears here. comparison.cpp chooses the actions to compare.
//
// No comparison shows harm that the program does in every run. So an undisturbed run also lists its own harm, once for
// each topic and place. It is only doubtful, because the program may be meant to do it.
#include "explore/trial.hpp"

namespace clusctl::explore {

using Action = Observation::Action;

// Takes the "action" lines of a journal, in their order.
class Conduct {
 public:
  void take(const Json& record, Trial& trial);

 private:
  std::set<std::string> created_roles_;  // folded
};

// Each returns sentences by symptom: for what the run has done and no undisturbed run has, or the reverse. Shutdowns and
// interruptions also differ by their number.
using ActionDifferences = std::map<std::string, std::string>;
ActionDifferences further_actions(Action action, const Trial& trial, const std::vector<Trial>& undisturbed);
ActionDifferences omitted_shutdowns(const Trial& trial, const std::vector<Trial>& undisturbed);

}  // namespace clusctl::explore
