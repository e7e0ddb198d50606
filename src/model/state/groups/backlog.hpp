#pragma once
// The backlog is a cluster's queue of events, such as a node loss, that affect more groups than fit in one transaction.
//
// The transaction that causes an event applies it to as many groups as fit, and stores the event in the backlog for the
// rest. The event is thus committed with its cause, however large the cluster is. settle_groups() processes the backlog
// in order, before any group timer. Until then, Backlog::place_of() computes a group's up-to-date placement.
#include <string>
#include <vector>

#include "model/state/groups/group_event.hpp"

namespace clus::model {

// Returns the queued events, such as a node loss, that have not yet been applied to all groups, oldest first.
std::vector<GroupEvent> backlog_in(const Record& quorum_row);

// Reads and updates a cluster's queue of partly applied group events. The constructor loads the queue, so later changes
// through other instances are not seen.
class Backlog {
 public:
  Backlog(Transaction& tx, std::string cluster_id);

  bool empty() const { return events_.empty(); }
  const GroupEvent& first() const { return events_.front(); }
  bool has_drain_of(failover::NodeNumber node) const;

  // Returns the placement that a group will have once all queued events are applied. `row` is the group's run-time row.
  failover::Place place_of(const std::string& group_id, const Record& row) const;

  // Queues an event and stores the backlog.
  void append(GroupEvent event);
  // Records that a group's row already reflects all queued events, so that they are not applied to the group again.
  void note_applied(const std::string& group_id);
  void advance_first(const std::string& applied_until);
  void remove_first();

 private:
  void write();

  Transaction& tx_;
  const std::string cluster_id_;
  std::vector<GroupEvent> events_;
};

// Returns whether the transaction has reached its write limit, so that further groups must wait for the next
// transaction.
bool is_full(const Transaction& tx);

// Returns whether the transaction has written twice its normal limit, and so has no room even to set the timers of
// further groups.
bool is_overfull(const Transaction& tx);

// The batch of groups to which one transaction applies a cluster-wide event, such as a node loss. Takes groups in id
// order, and always at least one.
class GroupBatch {
 public:
  GroupBatch(const Transaction& tx, GroupEvent& event) : tx_(tx), event_(event) {}

  // Adds the group to the batch, and records the event as applied up to this group. Returns false if the transaction is
  // full.
  bool take(const std::string& group_id);

 private:
  const Transaction& tx_;
  GroupEvent& event_;
  bool is_empty_ = true;
};

}  // namespace clus::model
