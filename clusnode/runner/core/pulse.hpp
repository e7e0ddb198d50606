#pragma once
// A Pulse is the latest stored renewal of a machine's lease (`model::Shift`). Its key exists exactly while the lease is
// open.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/state/nodes/shifts.hpp"

namespace clus::runner {

// How many times a runner renews its lease within one lease timeout.
inline constexpr Millis kRenewalsPerHold = 10;

struct Pulse {
  model::Shift shift{};
  std::uint64_t count = 0;
  Millis hold_ms = 0;  // the lease's duration, counted from when this renewal was sent
  bool operator==(const Pulse&) const = default;
};

// Encodes a renewal so that a later renewal of the same lease compares as a greater string; see guards_before().
std::string encode_pulse(const Pulse& pulse);
std::optional<Pulse> decode_pulse(std::string_view text);

// Returns guards that hold while the lease is open, and its stored renewal is older than `pulse`.
std::vector<store::Guard> guards_before(const Pulse& pulse);

// Returns a guard that holds while the lease is open, and its runner has not begun to shut down.
store::Guard takes_orders_guard(const model::Shift& shift);

// Returns the writes that close a lease.
std::vector<store::Op> closing_of(model::Shift shift);

}  // namespace clus::runner
