#pragma once
// Judges whether a group has left a node, and records the first failure of a node's drain.
#include <cstdint>
#include <string>

#include "model/hosting/prospects.hpp"

namespace clus::model {

// Explains why a group is still on the node that it should have left. `settling` has the error, if any, that keeps the
// group from reaching a stable state.
Prospect why_it_stays(const failover::Group& group, const failover::World& world, const Prospect& settling);

// Returns IoPending while a group that should leave `node` is unstable. Then returns why the group has stayed or has
// failed on its new node, or else success.
Prospect verdict_on_departure(Prospects& prospects, const failover::Group& group, const failover::World& world,
                              failover::NodeNumber node);

// Stores the error of a drained group in the row of the drained node, unless that drain already has an error. The drain
// then stays failed, whatever happens to the group later.
void record_failed_drain(Transaction& tx, const std::string& cluster_id, Hosting& hosting,
                         const failover::Group& group);

// Returns the Win32 code that record_failed_drain() has stored in a node's row, or 0.
std::uint32_t recorded_drain_error(const Record& node);

}  // namespace clus::model
