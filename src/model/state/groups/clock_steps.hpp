#pragma once
// Due times stand in the store by the clock of the machine, which may be set back. Every record says when it was written.
#include <cstdint>

namespace clus::model {

// It was written later than now, so the clock has been set back since. Small steps count for nothing.
constexpr bool is_ahead_of(std::int64_t now_ms, std::int64_t written_ms) { return written_ms > now_ms + 1'000; }

}  // namespace clus::model
