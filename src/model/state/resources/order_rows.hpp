#pragma once
// Stores a resource's current operation (its "order": start, stop or terminate) and scheduled result in its run-time
// row.
//
// Older library versions do not know operations. They end a pending state at the time `Due`, according to their own
// configuration, and leave the operation's values behind. So a simulated operation also sets `Due`, and is valid only
// while the state and `Due` still match it. An operation with a named executor sets no `Due`.
#include <cstdint>
#include <optional>
#include <string>

#include "failover/group.hpp"
#include "model/record.hpp"

namespace clus::model {

// A scheduled result or health check of a simulated resource. The simulation has no process of its own, so it stores
// the event for the next program that uses the cluster.
struct Pledge {
  std::int64_t at_ms = 0;                    // due time; 0 if nothing is scheduled
  std::optional<failover::Report> report{};  // result delivered at `at_ms`; if empty, a health check is due instead
  bool operator==(const Pledge&) const = default;
};

// The executor of a resource's operations, and the executor's state in the resource's row.
struct Errand {
  std::string runner{};  // executor name; empty if the resource is simulated
  Pledge pledge{};
  bool is_adopted = false;  // an older library version made the resource pending, so no executor has seen the operation
  bool operator==(const Errand&) const = default;
};

inline constexpr char kRunnerValue[] = "Runner";

// Reads a resource's current operation from its row into `resource`, and returns the executor's state. Call it after
// read_running().
Errand read_order(failover::Resource& resource, const Record& row);
// Returns a resource's state and current operation from its run-time row. The settings keep their defaults.
failover::Resource running_in(const Record& row);
// Stores a resource's current operation and the executor's state in its row. Call it after write_running().
void write_order(Record& row, const failover::Resource& resource, const Errand& errand);

// Returns whether the stored states and operations of a group's resources are valid on `node`. They are stale for a
// group that has lost its node and has not been re-evaluated yet, even if the node is back.
inline bool runs_on(const failover::Place& place, failover::NodeNumber node) {
  return place.owner() == node && place.state() != failover::Place::State::Lost;
}

// Returns whether the number of the resource's last operation must be stored, because a result may still refer to it.
// Omitting the number lets an instant simulated move leave the rows of resources unchanged.
inline bool needs_order_number(const failover::Resource& resource, const Errand& errand) {
  return resource.order.is_open() || !errand.runner.empty() || errand.pledge.report.has_value();
}

// Returns whether a simulated resource is OnlinePending, and its start is scheduled to succeed.
bool is_pledged_online(const Record& row);

// Moves all timers in a resource's row earlier by `by_ms`. Returns whether the row has any timer.
bool bring_forward(Record& row, std::int64_t by_ms);

}  // namespace clus::model
