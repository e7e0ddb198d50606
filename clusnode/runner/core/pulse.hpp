#pragma once
// The last renewal of a shift. Its row stands exactly as long as the shift is open.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/state/nodes/shifts.hpp"

namespace clus::runner {

// A runner renews so often within its hold time.
inline constexpr Millis kRenewalsPerHold = 10;

struct Pulse {
  model::Shift shift{};
  std::uint64_t count = 0;
  Millis hold_ms = 0;  // so long after sending it the runner may act
  bool operator==(const Pulse&) const = default;
};

// The pulses of one shift sort by their counts.
std::string encode_pulse(const Pulse& pulse);
std::optional<Pulse> decode_pulse(std::string_view text);

// Returns guards that hold while the shift is open, and its pulse is an earlier one than this.
std::vector<store::Guard> guards_before(const Pulse& pulse);

store::Guard takes_orders_guard(const model::Shift& shift);

// Returns the changes that close a shift.
std::vector<store::Op> closing_of(model::Shift shift);

}  // namespace clus::runner
