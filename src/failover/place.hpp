#pragma once
// The state machine of a group's placement: its owner, and the move in progress. The arrows are methods of Place.
//
//              move, send                        arrive: everything is offline
//   Settled ---------------> Moving ------------------------------------------------> Settled on the new owner,
//      ^                       |  |                                                   or Arriving, if the group is to
//      |                       |  | give_up: cancelled, or no eligible node           return after a failure there
//      |   complete:           |  v                                                        |           |
//      +---- all that is ----- | Staying: the stopped resources restart on this owner      |           |
//      |     wanted is online  |                                                           |           |
//      +-----------------------|-----------------------------------------------------------+           |
//      |                       | <--- turn_back: a resource fails, back to the source node ------------+
//      |                       |
//      |  wake_on the best     v  lose
//      +---- node there is -- Lost <------ every other state: the owner is lost, with all that ran on it
//
// Place::Memory holds the history that decides failback, drains and the return after a resume.
#include <cstdint>
#include <set>
#include <vector>

namespace clus::failover {

using NodeNumber = std::uint32_t;                   // 0 means no node
inline constexpr NodeNumber kAnyNode = 0xFFFFFFFF;  // as the target of a move: the best node other than the owner

// Whether drained groups return when their node is resumed. Mirrors CLUSTER_NODE_RESUME_FAILBACK_TYPE.
enum class DrainedGroups : std::uint32_t { Stay = 0, ComeBack = 1, AsTheyMay = 2 };

// How the current move of a group treats pending resources, locks and ineligible targets.
enum class MoveKind : std::uint32_t {
  Plain = 0,
  Queued = 1,       // the move waits until no resource is pending or locked
  Drain = 2,        // unforced drain: locks, rules and possible owners can keep the group on its node
  ForcedDrain = 3,  // the group leaves despite locks and rules, and may stay offline on its new owner
};

// Why a group moves to another node. The numeric values are stored, so they must not change.
enum class MoveReason : std::uint32_t {
  Unknown = 0,
  Command = 1,
  Drain = 2,
  Resume = 3,    // the target node was resumed
  Failover = 4,  // a resource has failed
  Return = 5,    // back to the source node, because a resource failed before the move was complete
  Failback = 6,
  NodeLost = 7,
  Start = 8,      // the group cannot start on its owner
  Migration = 9,  // a caller requested a live migration
};

class Place {
 public:
  enum class State { Settled, Moving, Arriving, Staying, Lost };

  struct Memory {
    bool away = false;                        // the group was displaced from a node, and may fail back
    std::vector<NodeNumber> failed_on;        // nodes that the group has recently failed over from; a rejoin clears one
    NodeNumber drained_from = 0;              // the paused node whose drain moves or has moved the group
    bool has_survived_drain = false;          // since the drain, the group has reached its desired state elsewhere
    bool was_locked_in_drain = false;         // a lock has kept the group on the drained node
    NodeNumber exempt_on = 0;                 // the node on which the group is exempt from affinity rules
    NodeNumber activated_on = 0;              // the DefaultOwner node, or 0 if that is the current owner
    bool held = false;                        // after a node loss, a group with Priority 0 waits for a start command
    NodeNumber recalled_to = 0;               // a resumed node to which the group may have to move back, or 0
    MoveKind move = MoveKind::Plain;          // the kind of the current move
    MoveReason reason = MoveReason::Unknown;  // the reason for the current move
    bool operator==(const Memory&) const = default;
  };

  Place() = default;
  explicit Place(NodeNumber owner) : owner_(owner) {}
  // Restores a Place from its stored fields.
  Place(State state, NodeNumber owner, NodeNumber target, NodeNumber source, Memory memory);

  State state() const { return state_; }
  NodeNumber owner() const { return owner_; }
  NodeNumber target() const { return target_; }  // the destination of the current move, or 0
  NodeNumber source() const { return source_; }  // the node to return to if the move fails, or 0
  bool is_moving() const { return target_ != 0; }
  bool is_queued() const { return state_ == State::Moving && memory_.move == MoveKind::Queued; }
  bool is_drained() const { return memory_.move == MoveKind::Drain || memory_.move == MoveKind::ForcedDrain; }
  // Returns the node from which the group was drained, if that node has been resumed with immediate failback; otherwise
  // 0.
  NodeNumber due_back_on() const { return memory_.recalled_to == memory_.drained_from ? memory_.recalled_to : 0; }
  const Memory& memory() const { return memory_; }
  bool has_failed_on(NodeNumber node) const;
  // Returns the DefaultOwner property: the node on which the group was last started, or to which a caller moved it.
  NodeNumber default_owner() const { return memory_.activated_on != 0 ? memory_.activated_on : owner_; }

  void move(NodeNumber to, MoveReason reason);  // begins a move, without cancelling a pending failback

  // Begins a move that a caller requested, and cancels any pending failback.
  void send(NodeNumber to, bool may_return, MoveReason reason = MoveReason::Command);
  void queue();                  // makes the move wait for pending or locked resources
  void begin_move();             // lets a queued move proceed
  void redirect(NodeNumber to);  // changes the target of the current move
  void arrive();
  void give_up();
  // Begins a move back to source(), if `takes_it` says that this node accepts the group. Returns whether the move
  // began.
  bool turn_back(bool takes_it);
  void complete();

  void fail_over(NodeNumber to, bool begins_period);
  void lose();
  void wake_on(NodeNumber node);
  void wait_on(NodeNumber node);  // sets the owner on which the group starts when quorum returns

  void drain(NodeNumber target, bool forced = false);  // begins to move the group off its drained owner
  // Begins a forced drain off an owner that shuts down. A group that another node's drain has brought here stays that
  // node's to recall.
  void drain_for_shutdown();
  void survive_drain();
  void note_lock_in_drain();
  void end_drain(DrainedGroups then);
  void recall(NodeNumber node);
  void end_recall();
  void nodes_came(const std::set<NodeNumber>& nodes);  // forgets the group's failures on these nodes
  void came_home();                                    // cancels any pending failback

  void activate();  // makes the owner the DefaultOwner, when a resource starts
  void hold();
  void release();  // lets a Priority 0 group start again after a node loss
  void exempt();   // exempts the group from affinity rules on the target of its move, or without one on its owner

  bool operator==(const Place&) const = default;

 private:
  void head_for(NodeNumber to);
  void end_move();
  void set_drained_from(NodeNumber node);
  void end_exemption_elsewhere();

  State state_ = State::Settled;
  NodeNumber owner_ = 0, target_ = 0, source_ = 0;
  Memory memory_;
};

}  // namespace clus::failover
