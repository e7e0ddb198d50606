#pragma once
// The frames that the progress callback sees: every phase that starts for an object ends for it exactly once, and the
// percent, one number for the call, never falls: floor(100 * steps begun / all steps). A step counts from its start, as
// in the logs of real clusters: AddClusterNode begins at 12 percent.
#include <cstdint>
#include <set>
#include <utility>

#include "membership/machine.hpp"

namespace clus::membership {

class Frames {
 public:
  explicit Frames(std::uint64_t all_steps) : all_(all_steps ? all_steps : 1) {}

  // `steps`: none for a clean-up, and for a phase that shares its step with an earlier one.
  void start(Effects& out, Phase phase, NodeIndex node = kNoNode, std::uint64_t steps = 1);
  void go_on(Effects& out, Phase phase, Severity severity, NodeIndex node, Error status = Error::None);
  void continue_all(Effects& out);

  void end(Effects& out, Phase phase, NodeIndex node, Severity severity = Severity::Informational,
           Error status = Error::None);

  // Counts steps that will not be taken: so many more, or all up to this number.
  void skip(std::uint64_t steps) { skip_to(begun_ + steps); }
  void skip_to(std::uint64_t steps);

  bool is_open(Phase phase, NodeIndex node) const { return open_.contains({node, phase}); }
  std::uint32_t percent() const;

 private:
  std::uint64_t all_, begun_ = 0;
  std::set<std::pair<NodeIndex, Phase>> open_;
};

}  // namespace clus::membership
