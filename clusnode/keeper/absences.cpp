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
  const auto follows_soon = [&](const auto& other) {
    return other.second.time_ms < kLostAfter_ms && other.second.time_ms >= absence.time_ms - kTogether_ms;
  };
  return absence.time_ms >= kLostAfter_ms && std::none_of(absences_.begin(), absences_.end(), follows_soon);
}

}  // namespace clus::keeper
