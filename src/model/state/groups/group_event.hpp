#pragma once
// Events that affect many groups of a cluster at once, such as the loss of a node. Each event records to which groups
// it has been applied so far.
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "failover/place.hpp"
#include "faults/fault.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

struct GroupEvent {
  // The type of event. The numeric values are stored, and must not change.
  enum class Kind : std::uint32_t {
    All = 0,        // re-evaluate every group
    Waiting = 1,    // re-evaluate the groups that wait to start or to fail back
    NodesLost = 2,  // the nodes in `nodes` went down
    NodesCame = 3,
    NodeDrained = 4,
    NodeResumed = 5,
    NumberReused = 6,
    OwnerGone = 7,       // remove the node from all lists of preferred and possible owners
    RunnerLeft = 8,      // a node stays up, but lost the process that runs its real resources
    SupervisorLeft = 9,  // the process that manages the resource DLL hosts has ended
    RunnerChanged = 10,
  };

  Kind kind = Kind::All;
  std::set<failover::NodeNumber> nodes{};
  failover::NodeNumber target = 0;                               // for NodeDrained: the destination node
  bool is_forced = false;                                        // for NodeDrained: also move locked groups
  failover::DrainedGroups then = failover::DrainedGroups::Stay;  // for NodeResumed: the failback type

  // The resource types whose DLL host manager has ended (SupervisorLeft), or whose executor changes (RunnerChanged).
  std::vector<std::string> types{};
  std::string runner{};  // for RunnerChanged: what runs these types from now on; empty for the simulation

  Millis at_ms = 0;
  std::optional<faults::Simulation> simulation{};  // simulation settings of the program that caused the event

  // The event has been applied to all groups with ids up to `applied_until`, and out of order to the groups in
  // `applied_ahead`.
  std::string applied_until{};
  std::set<std::string> applied_ahead{};

  failover::NodeNumber node() const { return nodes.empty() ? 0 : *nodes.begin(); }
  bool has_passed(const std::string& group_id) const { return group_id <= applied_until; }
};

Record record_of(const GroupEvent& event);
GroupEvent group_event_in(const Record& record);

// Applies cluster-wide events, such as a node loss or drain, to the placement of groups. Caches node rows, which must
// not change during the object's lifetime.
class PlaceChanges {
 public:
  PlaceChanges(Transaction& tx, std::string cluster_id);

  // Returns the run-time rows of the groups that the event may affect, ordered by id.
  Rows concerned_by(const GroupEvent& event);

  // Applies the event to a group's `place`, and returns whether the group must be re-evaluated. `row` is the group's
  // run-time row.
  bool apply(const GroupEvent& event, const std::string& group_id, const Record& row, failover::Place& place);

  bool is_up(failover::NodeNumber node);  // false for all nodes if the cluster has no quorum

 private:
  const Record& row_of(failover::NodeNumber node);
  bool is_paused(failover::NodeNumber node);
  bool is_back_from_isolation(const GroupEvent& event, failover::NodeNumber node);

  Transaction& tx_;
  const std::string cluster_id_;
  const bool has_quorum_;
  std::map<failover::NodeNumber, Record> rows_;
};

}  // namespace clus::model
