#pragma once
// A Pulse is the last renewal of a runner's lease (`model::Shift`). Its row exists exactly as long as the lease is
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
  Millis hold_ms = 0;  // how long after sending this renewal the runner may act
  bool operator==(const Pulse&) const = default;
};

// Encodes a renewal so that the renewals of one lease sort by their counts.
std::string encode_pulse(const Pulse& pulse);
std::optional<Pulse> decode_pulse(std::string_view text);

// Returns guards that hold while the lease is open, and its stored renewal is older than `pulse`.
std::vector<store::Guard> guards_before(const Pulse& pulse);

// Returns a guard that holds while the lease is open, and its runner has not begun to shut down.
store::Guard takes_orders_guard(const model::Shift& shift);

// Returns the writes that close a lease.
std::vector<store::Op> closing_of(model::Shift shift);

}  // namespace clus::runner
