#pragma once
// Reads the facts of a cluster's membership, and writes what was derived from them. A command changes facts(), and then
// calls reconcile() of hosting/reconcile.hpp. In between, nothing else may write the rows of nodes.
// It lives within one run of a transaction's body. find() points into facts(), which store() overwrites.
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
  Node* find(std::uint32_t number);  // null: there is no such node

  // Fails with a cause, and changes nothing then. NodeUnreachable: its machine is not there. InvalidState: it is cleared.
  Status start(Node& node);
  bool has_started_any() const { return has_started_any_; }

  // The node is off until its machine is there again, even with the same boot.
  void lose_machine(Node& node);

  // A split lasts until it is healed, even if all nodes of one side are evicted.
  bool is_split() const { return !cut_off_.empty(); }
  void heal();

  // Has the row written even if nothing changes, so that its deadline counts by the present clock.
  void touch(const Node& node) { touched_.insert(node.number); }

  // Writes what has changed, and logs it. facts() has the new conclusions afterwards.
  void store(const membership::Derived& derived);

  // Returns why a started node is no member, with its cause: NodeUnreachable or NodeQuarantined.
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
  Rows rows_;  // in the order of the nodes
  Serials cut_off_;
  membership::ClusterFacts stored_, facts_;
  Millis witness_due_ms_ = 0;  // when its resource, which has failed, is tried again
  std::set<std::uint32_t> touched_;
  bool has_started_any_ = false;
};

}  // namespace clus::model
