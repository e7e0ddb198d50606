#pragma once
// Computes the lifetime of a floating address, so that the kernel has removed the address by a given deadline.
#include <algorithm>
#include <cstdint>
#include <ctime>

#include "base/clock.hpp"

namespace clus::runner::network {

inline Millis boot_time_ms() {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return Millis{now.tv_sec} * 1'000 + now.tv_nsec / 1'000'000;
}

// Returns the longest time for which the kernel may keep an address with this lifetime. Expiry can be a second late,
// because the kernel checks at most once per second. Or it can be late by 250 ms of rounding plus timer delay, which is
// up to an eighth of the wait.
constexpr Millis longest_life_ms(std::uint32_t lifetime_s) {
  const Millis life_ms = Millis{lifetime_s} * 1'000;
  return life_ms + std::max<Millis>(1'000, 250 + life_ms / 7);
}

// Returns the longest lifetime, in seconds, with which an address is surely gone within `rest_ms`; 0 if there is none.
constexpr std::uint32_t lifetime_within(Millis rest_ms) {
  const Millis at_most_a_day = std::clamp<Millis>(rest_ms, 1'000, 86'400'000);
  return static_cast<std::uint32_t>(std::min(at_most_a_day - 1'000, (at_most_a_day - 250) * 7 / 8) / 1'000);
}

}  // namespace clus::runner::network
