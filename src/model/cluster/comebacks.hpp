#pragma once
// The tries of nodes and of the witness to come back by themselves, and the steps of shutdown.hpp. Their times stand in
// their rows, not on the agenda.
#include <string>

#include "model/cluster/outage.hpp"
#include "model/state/nodes/membership_rows.hpp"

namespace clus::model {

// Keeps in the row of a node how often it tries to join. A node without that goes by the program that looks.
void put_rejoin_interval(Record& node_row, Millis again_ms);

// Serves the transactions of one settle(), and must not outlive its arguments.
class Comebacks {
 public:
  Comebacks(Context context, const std::string& cluster_id, Millis again_ms, const Rejoin& rejoin)
      : context_(context), cluster_id_(cluster_id), again_ms_(again_ms), rejoin_(rejoin) {}

  // Makes the earliest tries that are due by `until_ms`, as of their time. Returns whether any was due. A try that fails
  // stands for all later ones up to now that would fail alike.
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
  Millis nodes_due_ms_ = 0;  // no node is due earlier, so their rows need not be read for every moment of the agenda
  int witness_tries_ = 0;
};

}  // namespace clus::model
