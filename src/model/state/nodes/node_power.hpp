#pragma once
// The values in the row of a simulated node that tell of its computer's shutdown and start. cluster/shutdown.hpp has
// the transitions. Released libraries ignore these values: to them, a node that reboots is one that retries to join.
#include "base/clock.hpp"
#include "model/record.hpp"
#include "model/state/nodes/node_facts.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model::power {

// While the node drains before a shutdown. That is called off if the power fails first, which changes kShutdowns.
inline constexpr char kDrainCheckAt[] = "DrainCheckAt", kDrainUntil[] = "DrainUntil", kDrainInBoot[] = "DrainInBoot";
inline constexpr char kRestarts[] = "Restarts";

// While the service is Joining or Retrying, because somebody has started it or rebooted the computer.
inline constexpr char kStarting[] = "Starting";

// While the service of a new cluster's late node is Retrying: how long it is going to be Joining after that.
inline constexpr char kJoinsFor[] = "JoinsFor";

// These two are also values in the row of a computer. During a reboot, it is off until kOffUntil.
inline constexpr char kOffUntil[] = "OffUntil", kBootedAt[] = "BootedAt";

// The value that kShutdowns got in the last graceful shutdown.
inline constexpr char kLastGraceful[] = "LastGraceful";

// 0: none is due.
inline Millis drain_check_at(const Record& row) { return static_cast<Millis>(row.big(kDrainCheckAt)); }

inline bool is_shutting_down(const Record& row) {
  return drain_check_at(row) != 0 && row.number(kDrainInBoot) == row.number(kShutdowns);
}

// To groups, a node that is shutting down is a paused one.
inline bool acts_paused(const Record& row) { return row.number(value::kPaused) != 0 || is_shutting_down(row); }

// Returns the earlier of that time and the node's other deadline, where 0 means none.
inline Millis first_timer(const Record& row, Millis due_ms) {
  const Millis check_ms = drain_check_at(row);
  return check_ms != 0 && (due_ms == 0 || check_ms < due_ms) ? check_ms : due_ms;
}

}  // namespace clus::model::power
