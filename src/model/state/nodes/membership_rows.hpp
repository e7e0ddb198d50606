#pragma once
// Loads the inputs of a cluster's membership (node states, links, votes and witness), and stores the derived result.
//
// Usage: change facts(), and then call reconcile() in hosting/reconcile.hpp, without writing node rows in between. An
// instance must not outlive one attempt of its transaction. store() overwrites the nodes to which find() points.
#include <cstdint>
#include <set>
#include <string>

#include "membership/derive.hpp"
#include "model/state/nodes/links.hpp"
#include "model/state/nodes/machines.hpp"
#include "model/state/nodes/node_facts.hpp"

namespace clus::model {

class MembershipRows {
 public:
  using Node = membership::NodeFacts;

  MembershipRows(Transaction& tx, std::string cluster_id);

  Transaction& tx() const { return tx_; }
  const std::string& cluster_id() const { return cluster_id_; }

  membership::ClusterFacts& facts() { return facts_; }
  Node* find(std::uint32_t number);  // returns null if there is no such node

  // Marks the node's cluster service as started. Changes nothing and fails with NodeUnreachable if the node's machine
  // is absent, or with InvalidState if the node's cluster configuration was cleared.
  Status start(Node& node);
  bool has_started_any() const { return has_started_any_; }

  // Marks a node as off because its machine is absent. Clears the recorded boot and lease, so that the machine's return
  // is noticed even without a reboot.
  void lose_machine(Node& node);

  // Returns whether the cluster is split into two sides. A split lasts until heal(), even if all nodes of one side are
  // evicted.
  bool is_split() const { return !cut_off_.empty(); }
  void heal();

  // Makes store() rewrite the node's row even if it is unchanged. This refreshes the row's write time, so that a clock
  // that was set back is handled only once.
  void touch(const Node& node) { touched_.insert(node.number); }

  // Writes and logs the changes of membership and quorum. Afterwards, facts() returns the derived state.
  void store(const membership::Derived& derived);

  // Returns why a started node could not join: NodeUnreachable or NodeQuarantined, with a message for the user.
  Error refusal_of(const Node& node) const;

 private:
  void read_nodes();
  void read_witness(const Record& quorum_row);
  void read_rules();
  void read_site_votes();
  void read_waiting_machines();
  Presence note_presence(const Node& node);
  Record& row_of(const Node& node);
  std::string name_of(const Node& node) const;
  void store_node(const Node& before, const Node& node);
  void store_sides();
  void store_quorum();
  void log_losses(const membership::Derived& derived);
  void log_quorum(const char* what, membership::Tally votes);

  Transaction& tx_;
  const std::string cluster_id_;
  const Record cluster_;
  const Links links_;
  Rows rows_;  // run-time rows of the nodes, parallel to facts_.nodes
  Serials cut_off_;
  membership::ClusterFacts stored_, facts_;
  Millis witness_due_ms_ = 0;  // when the failed witness resource is next retried
  std::set<std::uint32_t> touched_;
  bool has_started_any_ = false;
};

}  // namespace clus::model
