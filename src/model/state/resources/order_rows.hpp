#pragma once
// The order of a resource, and the report that is on its way, in its run-time row.
//
// Released libraries know no orders. They end a pending state when the value `Due` has come, by their own
// configuration, and leave the values of the order behind. So the row of a simulated order has a `Due`, and the order
// counts only while state and `Due` still fit it. A row with a named runner has none.
#include <cstdint>
#include <optional>
#include <string>

#include "failover/group.hpp"
#include "model/record.hpp"

namespace clus::model {

// What a runner that has no process of its own leaves in the row, for whoever looks next.
struct Pledge {
  std::int64_t at_ms = 0;                    // 0: nothing
  std::optional<failover::Report> report{};  // that arrives then; without one, the runner checks the resource then
  bool operator==(const Pledge&) const = default;
};

// What the row of a resource holds for its runner.
struct Errand {
  std::string runner{};  // its name; empty: the resource is simulated
  Pledge pledge{};
  bool is_adopted = false;  // a released library has made the resource pending: no runner has seen the order
  bool operator==(const Errand&) const = default;
};

inline constexpr char kRunnerValue[] = "Runner";

// Completes a resource that read_running() has read.
Errand read_order(failover::Resource& resource, const Record& row);
// Returns a resource as both functions read it, without its settings.
failover::Resource running_in(const Record& row);
// Completes a row that write_running() has written.
void write_order(Record& row, const failover::Resource& resource, const Errand& errand);

// Returns whether the states and orders of a group's resources hold on this node. A lost group keeps them until it is
// advanced, though its node may be back by then.
inline bool runs_on(const failover::Place& place, failover::NodeNumber node) {
  return place.owner() == node && place.state() != failover::Place::State::Lost;
}

// Returns whether a report may still name the last order. If none can, its number need not be stored: so a simulated move
// that takes no time writes no row of a resource.
inline bool needs_order_number(const failover::Resource& resource, const Errand& errand) {
  return resource.order.is_open() || !errand.runner.empty() || errand.pledge.report.has_value();
}

// Returns whether the resource of the row is on its way online, and its report will say that it has arrived.
bool is_pledged_online(const Record& row);

// Makes all that the row waits for come earlier. Returns whether it waits for anything.
bool bring_forward(Record& row, std::int64_t by_ms);

}  // namespace clus::model
