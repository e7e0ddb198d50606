#pragma once
// The time of the site, as one daemon knows it. It runs by the steady clock. The keeper sets it, and the others follow the keeper.
// Threads: any may read, and one sets.
#include <atomic>

#include "base/following_clock.hpp"

namespace clus::node {

class SiteClock final : public Clock {
 public:
  // Begins with the time of the machine's own clock.
  explicit SiteClock(const Clock& own, std::function<Millis()> steady = steady_ms);

  Millis now() const override { return steady_() + ahead_of_steady_ms_; }
  Millis utc_offset() const override { return utc_offset_ms_; }
  ClockSetting setting() const { return {ahead_of_steady_ms_, utc_offset_ms_}; }

  bool is_set() const { return is_set_; }  // by follow()
  void follow(Millis now_ms, Millis utc_offset_ms);

  // The keeper calls it once a second. The time goes on from where the last keeper left it, and draws nearer to the own clock by
  // a millisecond. It steps only when the own clock is set away from it, or differs by more than an hour.
  void lead();

 private:
  const Clock& own_;
  const std::function<Millis()> steady_;
  std::atomic<Millis> ahead_of_steady_ms_{0}, utc_offset_ms_{0};
  std::atomic<bool> is_set_{false};
  Millis ahead_of_own_ms_ = 0;  // when it was last set
};

}  // namespace clus::node
