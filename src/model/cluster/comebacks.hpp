#pragma once
// Applies the timers of nodes and of the witness: attempts to rejoin or restart, and the steps of a shutdown or reboot.
// These timers are stored in the node and quorum rows, not in the groups' timer queue.
#include <string>

#include "model/cluster/outage.hpp"
#include "model/state/nodes/membership_rows.hpp"

namespace clus::model {

// Stores the interval between a node's attempts to join. Without it, the configuration of the reading program applies.
void put_rejoin_interval(Record& node_row, Millis again_ms);

// Applies a cluster's due node and witness timers during one settle() call. Must not outlive its constructor's
// arguments.
class Comebacks {
 public:
  Comebacks(Context context, const std::string& cluster_id, Millis again_ms, const Rejoin& rejoin)
      : context_(context), cluster_id_(cluster_id), again_ms_(again_ms), rejoin_(rejoin) {}

  // Applies the earliest timers that are due by `until_ms`, as of their due time, and returns whether there were any.
  // After a failed attempt, skips the retries up to now that would fail in the same way.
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
  Millis nodes_due_ms_ = 0;  // lower bound of all node timers; avoids rereading the node rows for each group timer
  int witness_tries_ = 0;
};

}  // namespace clus::model
