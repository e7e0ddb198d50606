#pragma once
// Stores a resource's pending operation (its "order": start, stop or terminate) and any simulated result in its
// run-time row.
//
// A pending state without these values simply ends at the time `Due`. A simulated operation also sets `Due`, and is
// valid only while the state and `Due` still match it. An operation that a machine or a resource DLL executes sets no
// `Due`.
#include <cstdint>
#include <optional>
#include <string>

#include "failover/group.hpp"
#include "model/catalog/record.hpp"

namespace clus::model {

// A future event of a simulated resource: the result of a start or stop, or a health check. The simulation has no
// process of its own, so whichever process uses the cluster after `at_ms` applies the event.
struct Pledge {
  std::int64_t at_ms = 0;                    // due time; 0 if nothing is scheduled
  std::optional<failover::Report> report{};  // result delivered at `at_ms`; if empty, a health check is due instead
  bool operator==(const Pledge&) const = default;
};

// Who executes a resource's starts and stops (a machine, a resource DLL or the simulation), and any simulated result.
struct RunnerState {
  std::string runner{};  // "machine" or "dll"; empty if the resource is simulated
  Pledge pledge{};
  bool is_adopted = false;  // the row has a pending start or stop, but no valid order for it
  bool operator==(const RunnerState&) const = default;
};

inline constexpr char kRunnerValue[] = "Runner";

// Reads a resource's pending start or stop from its row into `resource`, and returns who executes it. Call this after
// read_running().
RunnerState read_order(failover::Resource& resource, const Record& row);
// Returns a resource with the state and pending start or stop from its run-time row, and with default settings.
failover::Resource running_in(const Record& row);
// Stores a resource's pending start or stop, and any simulated result, in its row. Call this after write_running().
void write_order(Record& row, const failover::Resource& resource, const RunnerState& runner_state);

// Returns whether a group runs on `node`. Returns false if the group was lost with that node and has not been placed
// again, even if the node is back.
inline bool runs_on(const failover::Place& place, failover::NodeNumber node) {
  return place.owner() == node && place.state() != failover::Place::State::Lost;
}

// Returns whether the sequence number of the resource's last start or stop must be stored, because a late result may
// still refer to it. Omitting the number saves rewriting resource rows in an instant simulated move.
inline bool needs_order_number(const failover::Resource& resource, const RunnerState& runner_state) {
  return resource.order.is_open() || !runner_state.runner.empty() || runner_state.pledge.report.has_value();
}

// Returns whether a simulated resource is OnlinePending, and its start is scheduled to succeed.
bool is_pledged_online(const Record& row);

// Moves all timers in a resource's row earlier by `by_ms`. Returns whether the row has any timer.
bool bring_forward(Record& row, std::int64_t by_ms);

}  // namespace clus::model
