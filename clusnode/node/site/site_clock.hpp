#pragma once
// The time that all machines of a site share, as one daemon knows it. It advances with the steady clock. The elected
// daemon (the keeper) sets it, and the others follow. Any thread may read it, but only one may set it.
#include <atomic>

#include "base/following_clock.hpp"

namespace clus::node {

class SiteClock final : public Clock {
 public:
  // Starts at the time of the machine's own clock.
  explicit SiteClock(const Clock& own, std::function<Millis()> steady = steady_ms);

  Millis now() const override { return steady_() + ahead_of_steady_ms_; }
  Millis utc_offset() const override { return utc_offset_ms_; }
  ClockSetting setting() const { return {ahead_of_steady_ms_, utc_offset_ms_}; }

  bool is_set() const { return is_set_; }  // returns whether follow() has been called
  void follow(Millis now_ms, Millis utc_offset_ms);

  // Slews the site's time toward this machine's clock by 1 ms; the elected daemon calls it once a second. The time
  // jumps only if a step of the machine's clock widens the gap, or the gap exceeds an hour.
  void lead();

 private:
  const Clock& own_;
  const std::function<Millis()> steady_;
  std::atomic<Millis> ahead_of_steady_ms_{0}, utc_offset_ms_{0};
  std::atomic<bool> is_set_{false};
  Millis ahead_of_own_ms_ = 0;  // site time minus this machine's time, at the last follow() or lead()
};

}  // namespace clus::node
