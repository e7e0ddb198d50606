#pragma once
// Detects that the system clock was set back. Stored due times are wall-clock times, and each record has the time at
// which it was written.
#include <cstdint>

namespace clus::model {

// Returns whether a record's write time is more than a second in the future, which means that the clock was set back.
constexpr bool is_ahead_of(std::int64_t now_ms, std::int64_t written_ms) { return written_ms > now_ms + 1'000; }

}  // namespace clus::model
