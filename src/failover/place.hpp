#pragma once
// Where a group is, and what it does about it. Each function below the drawing is one event; nothing else changes a place.
//
//              move, send                        arrive: everything is offline
//   Settled ---------------> Moving ------------------------------------------------> Settled on the new owner,
//      ^                       |  |                                                   or Arriving: sent so that it comes
//      |                       |  | give_up: cancelled, or no node takes it           back if something fails there
//      |   complete:           |  v                                                        |           |
//      +---- all that is ----- | Staying: what the move had stopped starts again here      |           |
//      |     wanted is online  |                                                           |           |
//      +-----------------------|-----------------------------------------------------------+           |
//      |                       | <--- turn_back: something fails, back to where it came from ----------+
//      |                       |
//      |  wake_on the best     v  lose
//      +---- node there is -- Lost <------ every other state: its node has gone, and whatever ran there with it
//
// Besides its state a place remembers what decides about its way home.
#include <cstdint>
#include <set>
#include <vector>

namespace clus::failover {

using NodeNumber = std::uint32_t;                   // 0: none
inline constexpr NodeNumber kAnyNode = 0xFFFFFFFF;  // the best one but the owner

// What becomes of a group that a drain has taken away, when the node is resumed: CLUSTER_NODE_RESUME_FAILBACK_TYPE.
enum class DrainedGroups : std::uint32_t { Stay = 0, ComeBack = 1, AsTheyMay = 2 };

// What is special about the move that a group is making.
enum class MoveKind : std::uint32_t {
  Plain = 0,
  Queued = 1,       // it has not begun: it waits until no resource is pending
  Drain = 2,        // the group stays where a caller's move would be refused
  ForcedDrain = 3,  // the group leaves even so, and may have to wait offline on its new owner
};

// Why a group goes to another node. The numbers are stored.
enum class MoveReason : std::uint32_t {
  Unknown = 0,
  Command = 1,
  Drain = 2,
  Resume = 3,    // the node that it goes to has been resumed
  Failover = 4,  // a resource has failed
  Return = 5,    // a resource has failed before a move was complete
  Failback = 6,
  NodeLost = 7,
  Start = 8,      // it is to start, and cannot where it is
  Migration = 9,  // a command that asks for a live migration
};

class Place {
 public:
  enum class State { Settled, Moving, Arriving, Staying, Lost };

  struct Memory {
    bool away = false;                  // it left its node for a failure: failback may bring it home
    std::vector<NodeNumber> failed_on;  // nodes it left for a failure and that have not come anew since
    NodeNumber drained_from = 0;        // the paused node that a drain is to empty, or has emptied, of it
    bool has_survived_drain = false;    // it has been in its wanted state on another node since that drain
    NodeNumber exempt_on = 0;           // it was sent to this node against the rules about other groups
    NodeNumber activated_on = 0;        // where it was last started or sent, if a loss has taken it elsewhere since
    bool held = false;                  // it lost its node and does not start by itself: it waits to be told
    NodeNumber recalled_to = 0;         // the node has been resumed, and asks for the group; a lock delays that
    MoveKind move = MoveKind::Plain;    // while it is moving
    MoveReason reason = MoveReason::Unknown;  // the same
    bool operator==(const Memory&) const = default;
  };

  Place() = default;
  explicit Place(NodeNumber owner) : owner_(owner) {}
  // As it was stored.
  Place(State state, NodeNumber owner, NodeNumber target, NodeNumber source, Memory memory);

  State state() const { return state_; }
  NodeNumber owner() const { return owner_; }
  NodeNumber target() const { return target_; }  // where it is going; a lost group prefers it. 0: nowhere
  NodeNumber source() const { return source_; }  // where it returns to if something fails before all is online
  bool is_moving() const { return target_ != 0; }
  bool is_queued() const { return state_ == State::Moving && memory_.move == MoveKind::Queued; }
  bool is_drained() const { return memory_.move == MoveKind::Drain || memory_.move == MoveKind::ForcedDrain; }
  // Returns the resumed node that has asked for its drained groups, whatever their policy; 0: none has.
  NodeNumber due_back_on() const { return memory_.recalled_to == memory_.drained_from ? memory_.recalled_to : 0; }
  const Memory& memory() const { return memory_; }
  bool has_failed_on(NodeNumber node) const;
  // The last node on which it was started, or to which it was sent: the property DefaultOwner.
  NodeNumber default_owner() const { return memory_.activated_on != 0 ? memory_.activated_on : owner_; }

  // ---- moving ----
  void move(NodeNumber to, MoveReason reason);  // by itself, or to start
  // By command: that is its home from now on, and no failback follows.
  void send(NodeNumber to, bool may_return, MoveReason reason = MoveReason::Command);
  void queue();                  // the move waits
  void begin_move();             // it waits no longer
  void redirect(NodeNumber to);  // its target does not take it any more
  void arrive();
  void give_up();
  bool turn_back(bool takes_it);  // whether it does: it was to come back, and the node that it left takes it
  void complete();

  // ---- failure ----
  void fail_over(NodeNumber to, bool begins_period);
  void lose();
  void wake_on(NodeNumber node);
  void wait_on(NodeNumber node);  // without quorum: when that returns, the group begins on this node

  // ---- nodes ----
  void drain(NodeNumber target, bool forced = false);  // its node is paused and to be emptied
  void survive_drain();
  void end_drain(DrainedGroups then);
  void recall(NodeNumber node);
  void end_recall();
  void nodes_came(const std::set<NodeNumber>& nodes);  // it may go there again
  void came_home();                                    // it is on the best node there can be for it

  // ---- starting ----
  void activate();  // something of it starts on its owner
  void hold();
  void release();  // somebody starts it
  void exempt();   // from rules about other groups, where it is or is going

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
