#include "node/site/site_clock.hpp"

#include <algorithm>
#include <cstdlib>

namespace clus::node {

SiteClock::SiteClock(const Clock& own, std::function<Millis()> steady) : own_(own), steady_(std::move(steady)) {
  ahead_of_steady_ms_ = own.now() - steady_();
}

void SiteClock::follow(Millis now_ms, Millis utc_offset_ms) {
  ahead_of_steady_ms_ = now_ms - steady_();
  ahead_of_own_ms_ = now_ms - own_.now();
  utc_offset_ms_ = utc_offset_ms;
  is_set_ = true;
}

void SiteClock::lead() {
  constexpr Millis kLargestDifference_ms = 3'600'000;
  const Millis own = own_.now(), before = ahead_of_own_ms_, after = now() - own;
  Millis ahead = std::clamp<Millis>(0, std::min(before, after), std::max(before, after));
  ahead -= std::abs(ahead) > kLargestDifference_ms ? ahead : std::clamp<Millis>(ahead, -1, 1);
  ahead_of_steady_ms_ += ahead - after;
  ahead_of_own_ms_ = ahead;
  utc_offset_ms_ = own_.utc_offset();
}

}  // namespace clus::node
