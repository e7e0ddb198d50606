#pragma once
// Processes the timers of nodes and of the witness: a node's attempts to rejoin, the steps of its shutdown or reboot,
// and restarts of a failed witness. These timers are stored in the node and quorum rows.
#include <string>

#include "model/cluster/outage.hpp"
#include "model/state/nodes/membership_rows.hpp"

namespace clus::model {

// Stores the interval between a node's attempts to join, overriding each process's configured rejoin_ms.
void put_rejoin_interval(Record& node_row, Millis again_ms);

// Processes a cluster's expired node and witness timers. Must not outlive its constructor's arguments.
class Comebacks {
 public:
  Comebacks(Context context, const std::string& cluster_id, Millis again_ms, const Rejoin& rejoin)
      : context_(context), cluster_id_(cluster_id), again_ms_(again_ms), rejoin_(rejoin) {}

  // Processes the earliest timers that are due by `until_ms`, as if at their due time. Returns whether any was due.
  // After a failed join or witness start, skips the overdue retries, which would fail too.
  bool apply_first(Transaction& tx, Millis until_ms);

 private:
  Millis due_in(const Record& row, Millis until_ms) const;
  Millis witness_due(Transaction& tx, Millis until_ms) const;
  bool finish_faulty_boot(Transaction& tx, const Rows& nodes, Millis until_ms, Millis at_ms) const;
  void try_node(MembershipRows& members, std::uint32_t number, const Record& row, Millis at_ms) const;
  void retry_witness(Transaction& tx, Millis at_ms);
  void reconcile_at(MembershipRows& members, membership::Occasion occasion, Millis at_ms) const;

  const Context context_;
  const std::string& cluster_id_;
  const Millis again_ms_;
  const Rejoin& rejoin_;
  Millis nodes_due_ms_ = 0;  // no node timer is due before this time, so the node rows need no reread until then
  int witness_tries_ = 0;
};

}  // namespace clus::model
