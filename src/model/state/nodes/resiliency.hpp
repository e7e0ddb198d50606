#pragma once
// Node quarantine settings, and the isolation of lost nodes.
//
// A lost node is isolated if it was running virtual machines that have a resiliency period. The virtual machines stay
// on the node, unmonitored, and continue if the node returns in time. The node's row holds the start and end of the
// isolation, and keeps them when the isolation expires.
#include <cstdint>
#include <string>
#include <vector>

#include "failover/place.hpp"
#include "membership/facts.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

membership::QuarantineRules quarantine_rules(const Record& cluster_row, const Record& root_key);

// Marks each lost node in `numbers` as isolated if it runs a virtual machine with a resiliency period and is not
// quarantined. Call it in the transaction that takes the nodes down, before their groups are notified.
void isolate_hosts(Transaction& tx, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers);

Millis isolated_until(const Record& node_row);  // end of the isolation; 0 unless the node is down and was isolated
bool was_isolated(const Record& node_row);      // whether the node was isolated when it last went down
void end_isolation(Record& node_row);
void end_all_isolation(Transaction& tx, const std::string& cluster_id);

// Quick check that reads one row. Returns false if no node of the cluster can be isolated at `now_ms`.
bool may_have_isolated_nodes(Transaction& tx, const std::string& cluster_id, Millis now_ms);

// Returns the time until which a group stays unmonitored on its isolated owner. Returns 0 if the group is not
// unmonitored at `now_ms`.
Millis unmonitored_until(Transaction& tx, const std::string& cluster_id, const std::string& group_id,
                         const failover::Place& place, Millis now_ms);

}  // namespace clus::model
