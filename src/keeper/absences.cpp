#include "keeper/absences.hpp"

#include <algorithm>
#include <utility>

namespace clus::keeper {

void Absences::pass(Millis steady_ms) {
  constexpr Millis kLongestStep_ms = 500;
  const Millis step_ms = std::min(steady_ms - std::exchange(last_ms_, steady_ms), kLongestStep_ms);
  std::erase_if(absences_, [](const auto& each) { return !each.second.is_asked; });
  for (auto& [machine, absence] : absences_) absence = {absence.time_ms < 0 ? 0 : absence.time_ms + step_ms, false};
}

bool Absences::is_lost(const std::string& machine, store::Revision arrived) {
  Absence& absence = absences_[{machine, arrived}];
  absence.is_asked = true;
  return absence.time_ms >= kLostAfter_ms;
}

}  // namespace clus::keeper
