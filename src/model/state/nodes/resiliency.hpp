#pragma once
// The settings for lost nodes, and their isolation.
//
// A node is isolated if it had running virtual machines when it was lost. They stay there for a while, unmonitored, and
// go on if it returns in time. Its row holds the times. Nothing is written when they pass.
#include <cstdint>
#include <string>
#include <vector>

#include "failover/place.hpp"
#include "membership/facts.hpp"
#include "model/transaction.hpp"

namespace clus::model {

membership::QuarantineRules quarantine_rules(const Record& cluster_row, const Record& root_key, StrictMode strict);

// Belongs in the transaction that has lost these nodes, before their groups are told.
void isolate_hosts(Transaction& tx, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers);

Millis isolated_until(const Record& node_row);  // 0: it is up, or was not isolated
bool was_isolated(const Record& node_row);      // when it last went down
void end_isolation(Record& node_row);
void end_all_isolation(Transaction& tx, const std::string& cluster_id);

// Returns false for most clusters, from one row.
bool may_have_isolated_nodes(Transaction& tx, const std::string& cluster_id, Millis now_ms);

// Returns until when a group in this place stays on its isolated node; 0: it does not, or no longer.
Millis unmonitored_until(Transaction& tx, const std::string& cluster_id, const std::string& group_id,
                         const failover::Place& place, Millis now_ms);

}  // namespace clus::model
