#pragma once
// A clock that follows the time of another process, regardless of the local system clock. Thread-safe.
#include <algorithm>
#include <atomic>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "base/clock.hpp"

namespace clus {

// Returns the monotonic time, which cannot be set. On Linux, all processes of a machine share this clock.
Millis steady_ms();

// Estimates the current time of a remote clock that answered `told_ms` to a query sent `age_ms` ago. Of the times
// consistent with that answer, returns the one nearest to `believed_ms`, so a slow answer does not set a correct clock
// back.
constexpr Millis time_by_answer(Millis told_ms, Millis age_ms, Millis believed_ms) {
  return std::clamp(believed_ms, told_ms, told_ms + age_ms);
}

// Describes a clock by its offsets from steady_ms() and from UTC.
struct ClockSetting {
  Millis ahead_of_steady_ms = 0, utc_offset_ms = 0;
  // Round-trip time of the query: the clock may be this much further ahead. to_text() omits this field.
  Millis age_ms = 0;
};
std::string to_text(const ClockSetting& setting);
std::optional<ClockSetting> parse_clock_setting(std::string_view text);

class FollowingClock final : public Clock {
 public:
  // Queries the followed clock. Called when the time is needed and the last answer is a second old. Until the first
  // answer, the system clock is used.
  using Source = std::function<std::optional<ClockSetting>()>;

  explicit FollowingClock(Source source) : source_(std::move(source)) {}

  Millis now() const override;
  Millis utc_offset() const override;

 private:
  bool follow() const;  // queries the source if due; returns whether it has ever answered

  const Source source_;
  mutable std::atomic<Millis> ahead_ms_{0}, utc_offset_ms_{0}, ask_at_ms_{0};
};

}  // namespace clus
