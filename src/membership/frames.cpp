#include "membership/frames.hpp"

#include <algorithm>

namespace clus::membership {

void Frames::start(Effects& out, Phase phase, NodeIndex node, std::uint64_t steps) {
  skip(steps);
  open_.insert({node, phase});
  out.push_back(Report{phase, Mark::Start, Severity::Informational, percent(), node, Error::None});
}

void Frames::go_on(Effects& out, Phase phase, Severity severity, NodeIndex node, Error status) {
  out.push_back(Report{phase, Mark::Continue, severity, percent(), node, status});
}

void Frames::continue_all(Effects& out) {
  for (const auto& [node, phase] : open_) go_on(out, phase, Severity::Informational, node);
}

void Frames::end(Effects& out, Phase phase, NodeIndex node, Severity severity, Error status) {
  if (open_.erase({node, phase}) == 0) return;
  out.push_back(Report{phase, Mark::End, severity, percent(), node, status});
}

void Frames::skip_to(std::uint64_t steps) { begun_ = std::clamp(steps, begun_, all_); }

std::uint32_t Frames::percent() const { return static_cast<std::uint32_t>(begun_ * 100 / all_); }

}  // namespace clus::membership
