#pragma once
// Slows a setup call down, so that its progress from 0 to 100 percent takes the configured scenario.pace_ms. The pauses
// do not count toward the call's timeouts or injected delays.
#include <cstdint>

#include "setup/node_link.hpp"
#include "setup/phase_faults.hpp"

namespace clus::setup {

// The interval between progress callbacks while a phase continues.
inline constexpr Millis kProgressInterval_ms = 1'000;

class Pacer {
 public:
  Pacer(Millis pace_ms, NodeLink& link, PhaseFaults& faults) : pace_ms_(pace_ms), link_(link), faults_(faults) {}

  // Sleeps for the part of the configured duration that lies between the previous progress percentage and `percent`.
  // Calls `report_progress` every kProgressInterval_ms meanwhile.
  template <class ReportProgress>
  void advance_to(std::uint32_t percent, const ReportProgress& report_progress) {
    Millis left_ms = pace_ms_ * percent / 100 - pace_ms_ * percent_ / 100;
    percent_ = percent;
    faults_.postpone(left_ms);
    for (; left_ms > kProgressInterval_ms; left_ms -= kProgressInterval_ms) {
      link_.pause(kProgressInterval_ms);
      report_progress();
    }
    if (left_ms > 0) link_.pause(left_ms);
  }

 private:
  const Millis pace_ms_;
  NodeLink& link_;
  PhaseFaults& faults_;
  std::uint32_t percent_ = 0;
};

}  // namespace clus::setup
