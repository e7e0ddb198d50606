#include "base/following_clock.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdlib>

#include "base/cause.hpp"

namespace clus {
namespace {

constexpr Millis kAskEvery_ms = 1'000;

// Tolerance for the followed clock's time, which is slightly stale when it arrives. Smaller deviations are ignored, so
// that our clock does not jitter, and agrees exactly with a synchronized system clock.
constexpr Millis kPrecision_ms = 20;

}  // namespace

Millis steady_ms() {
  using namespace std::chrono;
  return duration_cast<milliseconds>(steady_clock::now().time_since_epoch()).count();
}

std::string to_text(const ClockSetting& setting) {
  return std::to_string(setting.ahead_of_steady_ms) + ' ' + std::to_string(setting.utc_offset_ms) + '\n';
}

std::optional<ClockSetting> parse_clock_setting(std::string_view text) {
  const char* const end = text.data() + text.size();
  ClockSetting setting;
  const auto first = std::from_chars(text.data(), end, setting.ahead_of_steady_ms);
  if (first.ec != std::errc() || first.ptr == end) return std::nullopt;
  if (std::from_chars(first.ptr + 1, end, setting.utc_offset_ms).ec != std::errc()) return std::nullopt;
  return setting;
}

bool FollowingClock::follow() const {
  if (steady_ms() < ask_at_ms_) return true;
  const cause::Interlude of_the_caller;
  const auto setting = source_();
  if (!setting) return ask_at_ms_ != 0;
  const bool is_first = ask_at_ms_ == 0;
  const Millis believed = is_first ? SystemClock().now() - steady_ms() : ahead_ms_.load();
  Millis ahead = time_by_answer(setting->ahead_of_steady_ms, setting->age_ms, believed);
  // On the first query: a system clock that is clearly ahead of the followed clock is not synchronized, so adopt the
  // reported time unadjusted.
  if (is_first && ahead + kPrecision_ms < believed) ahead = setting->ahead_of_steady_ms;
  if (std::abs(ahead - ahead_ms_) > kPrecision_ms) ahead_ms_ = ahead;
  utc_offset_ms_ = setting->utc_offset_ms;
  ask_at_ms_ = steady_ms() + kAskEvery_ms;
  return true;
}

Millis FollowingClock::now() const {
  if (!follow()) return SystemClock().now();
  const Millis followed = steady_ms() + ahead_ms_;
  return std::clamp(SystemClock().now(), followed - kPrecision_ms, followed + kPrecision_ms);
}

Millis FollowingClock::utc_offset() const { return follow() ? utc_offset_ms_.load() : SystemClock().utc_offset(); }

}  // namespace clus
