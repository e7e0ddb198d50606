#pragma once
// A clock that shows the time of another process, whatever the system's clock says here. Threads: any.
#include <algorithm>
#include <atomic>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "base/clock.hpp"

namespace clus {

// Returns a time that nobody can set. On Linux all processes of a machine share it.
Millis steady_ms();

// Returns the present time of a clock that has answered `told_ms` to a question of `age_ms` ago. Of the times that the
// answer permits it is the nearest to `believed_ms`, so a slow answer does not set a correct clock back.
constexpr Millis time_by_answer(Millis told_ms, Millis age_ms, Millis believed_ms) {
  return std::clamp(believed_ms, told_ms, told_ms + age_ms);
}

// Says what a clock shows, now and later.
struct ClockSetting {
  Millis ahead_of_steady_ms = 0, utc_offset_ms = 0;
  Millis age_ms = 0;  // of the question that it answers: the clock may be so much further. Not part of the text
};
std::string to_text(const ClockSetting& setting);
std::optional<ClockSetting> parse_clock_setting(std::string_view text);

class FollowingClock final : public Clock {
 public:
  // Is asked when the time is needed and its last answer is a second old. Until its first answer the system's clock counts.
  using Source = std::function<std::optional<ClockSetting>()>;

  explicit FollowingClock(Source source) : source_(std::move(source)) {}

  Millis now() const override;
  Millis utc_offset() const override;

 private:
  bool follow() const;  // whether there is a setting

  const Source source_;
  mutable std::atomic<Millis> ahead_ms_{0}, utc_offset_ms_{0}, ask_at_ms_{0};
};

}  // namespace clus
