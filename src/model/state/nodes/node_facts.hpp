#pragma once
// Converts between a node's run-time row and membership::NodeFacts. The state of the cluster service is encoded as
// follows:
//
//   State     other values of the node's row      service
//   Up                                            Started, and a member
//   Joining                                       Joining
//   Down      AwaitsNetwork                       Started
//   Down      Due, QuarantinedUntil and Stopped   Started
//   Down      Due                                 Retrying
//   Down      Stopped                             Stopped
//   Down                                          Off
//
// The row run/quorum lists split-off nodes by serial number, which is never reused, unlike a node id. So an evicted
// node stays cut off, and a new node with the same id does not.
#include <cstdint>
#include <set>
#include <string>

#include "membership/facts.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Value in the rows of nodes and simulated computers: how many times the computer has been powered off.
inline constexpr char kShutdowns[] = "Shutdowns";

membership::Service service_in(const Record& row);

// Reads a node's membership facts from its row. The caller must fill in `has_link`, `is_split_off` and `weight`, which
// are stored elsewhere.
membership::NodeFacts facts_in(const Record& row, std::uint32_t number);
void put_facts(Record& row, const membership::NodeFacts& node);

using Serials = std::set<std::uint32_t>;
Serials cut_off_in(const Record& quorum_row);  // serial numbers of the split-off nodes; empty if there is no split
void put_cut_off(Record& quorum_row, const Serials& serials);

// Returns whether a node's computer is powered on and connected to a cluster member, even if its cluster service is
// stopped.
bool is_reachable(Transaction& tx, const std::string& cluster_id, std::uint32_t number);

}  // namespace clus::model
