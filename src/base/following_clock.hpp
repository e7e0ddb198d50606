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

// Estimates the current time of a remote clock, which reported `told_ms` in response to a query sent `age_ms` ago.
// Keeps our previous estimate `believed_ms` as far as the response allows, so that a slow response does not set a
// correct clock back.
constexpr Millis time_by_answer(Millis told_ms, Millis age_ms, Millis believed_ms) {
  return std::clamp(believed_ms, told_ms, told_ms + age_ms);
}

// Describes a clock by its offsets from steady_ms() and from UTC.
struct ClockSetting {
  Millis ahead_of_steady_ms = 0, utc_offset_ms = 0;
  // Round-trip time of the query that read the remote clock. The true offset may be larger by this much. Not
  // serialized.
  Millis age_ms = 0;
};
std::string to_text(const ClockSetting& setting);
std::optional<ClockSetting> parse_clock_setting(std::string_view text);

class FollowingClock final : public Clock {
 public:
  // A function that queries the followed clock. FollowingClock calls it when the time is needed and the last result is
  // a second old, and uses the system clock until the first result.
  using Source = std::function<std::optional<ClockSetting>()>;

  explicit FollowingClock(Source source) : source_(std::move(source)) {}

  Millis now() const override;
  Millis utc_offset() const override;

 private:
  bool follow() const;  // re-reads the followed clock if due; returns whether any read has ever succeeded

  const Source source_;
  mutable std::atomic<Millis> ahead_ms_{0}, utc_offset_ms_{0}, ask_at_ms_{0};
};

}  // namespace clus
