#pragma once
// The events that have happened, and are not yet applied to all groups because that takes more than one transaction.
//
// The transaction that causes an event applies it to as many groups as it has room for, and stores the rest here. So the
// event is committed with its cause, however large the cluster is. settle_groups() works the backlog off in its order,
// before anything on the agenda. Until then, place_of() tells where a group stands.
//
// Released libraries know no backlog. While it has an event that ends what runs, the cluster is hidden from them.
// A real cluster with quorum is not, because released runners would stop all services.
#include <string>
#include <vector>

#include "model/state/groups/group_event.hpp"

namespace clus::model {

// Returns the events in their order. They stand in the row run/quorum, which everybody who follows groups reads anyway.
std::vector<GroupEvent> backlog_in(const Record& quorum_row);

// The backlog of a cluster as it stands when this is made.
class Backlog {
 public:
  Backlog(Transaction& tx, std::string cluster_id);

  bool empty() const { return events_.empty(); }
  const GroupEvent& first() const { return events_.front(); }
  bool has_drain_of(failover::NodeNumber node) const;

  // Returns the place of a group after all events. `row` is its run-time row.
  failover::Place place_of(const std::string& group_id, const Record& row) const;

  // Each of these writes the backlog.
  void append(GroupEvent event);
  void note_applied(const std::string& group_id);  // its row now has what place_of() has returned
  void advance_first(const std::string& applied_until);
  void remove_first();

 private:
  void write();

  Transaction& tx_;
  const std::string cluster_id_;
  std::vector<GroupEvent> events_;
};

// Returns whether the transaction has written so much that it should begin with no further group.
bool is_full(const Transaction& tx);

// Returns whether it has not even room left for the groups that the last one wakes.
bool is_overfull(const Transaction& tx);

// The groups to which one transaction applies an event, in the order of their ids. It takes one at least.
class Portion {
 public:
  Portion(const Transaction& tx, GroupEvent& event) : tx_(tx), event_(event) {}

  // Returns whether there is room for the group. If so, the event has passed it.
  bool take(const std::string& group_id);

 private:
  const Transaction& tx_;
  GroupEvent& event_;
  bool is_empty_ = true;
};

}  // namespace clus::model
