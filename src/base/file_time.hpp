#pragma once
#include <cstdint>

namespace clus {

inline constexpr std::int64_t kFileTimeTicksPerMs = 10'000;

// Returns the FILETIME, in 100 ns since 1601, of a Unix time.
constexpr std::uint64_t file_time(std::int64_t unix_ms) {
  constexpr std::int64_t kFrom1601_ms = 11'644'473'600'000;
  return static_cast<std::uint64_t>((unix_ms + kFrom1601_ms) * kFileTimeTicksPerMs);
}

constexpr std::int64_t unix_ms_of_file_time(std::uint64_t ticks) {
  return static_cast<std::int64_t>(ticks - file_time(0)) / kFileTimeTicksPerMs;
}

}  // namespace clus
