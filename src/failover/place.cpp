#include "failover/place.hpp"

#include <utility>

#include "base/contains.hpp"

namespace clus::failover {

Place::Place(State state, NodeNumber owner, NodeNumber target, NodeNumber source, Memory memory)
    : state_(state), owner_(owner), target_(target), source_(source), memory_(std::move(memory)) {}

bool Place::has_failed_on(NodeNumber node) const { return contains(memory_.failed_on, node); }

// Sets the target of a move, and enters the state Moving, unless the group has lost its owner.
void Place::head_for(NodeNumber to) {
  target_ = to;
  if (state_ != State::Lost) state_ = State::Moving;
  end_exemption_elsewhere();
}

void Place::end_exemption_elsewhere() {
  if (memory_.exempt_on != owner_ && memory_.exempt_on != target_) memory_.exempt_on = 0;
}

void Place::set_drained_from(NodeNumber node) {
  memory_.drained_from = node;
  memory_.has_survived_drain = memory_.was_locked_in_drain = false;
  memory_.recalled_to = 0;
}

void Place::end_move() {
  target_ = source_ = 0;
  memory_.move = MoveKind::Plain;
  memory_.reason = MoveReason::Unknown;
  end_exemption_elsewhere();
}

void Place::move(NodeNumber to, MoveReason reason) {
  end_move();
  memory_.reason = reason;
  head_for(to);
}

void Place::send(NodeNumber to, bool may_return, MoveReason reason) {
  move(to, reason);
  source_ = may_return ? owner_ : 0;
  memory_.away = false;
  memory_.failed_on.clear();
  set_drained_from(0);
  memory_.activated_on = to;
}

void Place::queue() { memory_.move = MoveKind::Queued; }
void Place::begin_move() { memory_.move = MoveKind::Plain; }

void Place::redirect(NodeNumber to) {
  if (memory_.activated_on == target_) memory_.activated_on = to;
  head_for(to);
}

void Place::arrive() {
  const NodeNumber left = std::exchange(owner_, std::exchange(target_, 0));
  if (is_drained() && memory_.drained_from != left) memory_.away = true;  // no end_drain() follows for `left`
  memory_.move = MoveKind::Plain;
  memory_.reason = MoveReason::Unknown;
  end_exemption_elsewhere();
  if (memory_.activated_on == 0) memory_.activated_on = left;
  if (memory_.activated_on == owner_) memory_.activated_on = 0;
  state_ = source_ != 0 ? State::Arriving : State::Settled;
}

void Place::give_up() {
  if (memory_.activated_on == target_) memory_.activated_on = 0;
  end_move();
  if (state_ != State::Lost) state_ = State::Staying;
}

bool Place::turn_back(bool takes_it) {
  const NodeNumber source = std::exchange(source_, 0);
  if (state_ == State::Arriving) state_ = State::Settled;
  if (source == 0 || !takes_it) return false;
  memory_.reason = MoveReason::Return;
  head_for(source);
  return true;
}

void Place::complete() {
  source_ = 0;
  if (state_ == State::Arriving || state_ == State::Staying) state_ = State::Settled;
}

void Place::fail_over(NodeNumber to, bool begins_period) {
  if (begins_period) memory_.failed_on.clear();
  if (!has_failed_on(owner_)) memory_.failed_on.push_back(owner_);
  memory_.away = true;
  move(to, MoveReason::Failover);
}

void Place::lose() { state_ = State::Lost; }

void Place::wake_on(NodeNumber node) {
  if (owner_ != 0 && node != owner_) {
    if (node != target_) memory_.away = true;
    if (memory_.activated_on == 0) memory_.activated_on = owner_;
  }
  if (memory_.activated_on == node) memory_.activated_on = 0;
  owner_ = node;
  end_move();
  state_ = State::Settled;
}

void Place::wait_on(NodeNumber node) {
  owner_ = node;
  end_exemption_elsewhere();
}

void Place::drain(NodeNumber target, bool forced) {
  move(target, MoveReason::Drain);
  memory_.move = forced ? MoveKind::ForcedDrain : MoveKind::Drain;
  set_drained_from(owner_);
}

void Place::drain_for_shutdown() {
  if (memory_.drained_from == 0 || memory_.drained_from == owner_) return drain(kAnyNode, true);
  move(kAnyNode, MoveReason::Drain);
  memory_.move = MoveKind::ForcedDrain;
}

void Place::survive_drain() { memory_.has_survived_drain = true; }
void Place::note_lock_in_drain() { memory_.was_locked_in_drain = true; }

// Ends the group's drain when the drained node is resumed. `then` decides whether a group that has left returns; an
// immediate return keeps `drained_from` until end_recall().
void Place::end_drain(DrainedGroups then) {
  const NodeNumber node = memory_.drained_from;
  if (owner_ != node && then == DrainedGroups::ComeBack) return recall(node);
  set_drained_from(0);
  if (owner_ == node) {  // the group is still on the drained node
    end_move();
    if (state_ == State::Moving) state_ = State::Settled;
  } else if (then == DrainedGroups::AsTheyMay) {
    memory_.away = true;
  }
}

void Place::recall(NodeNumber node) {
  if (due_back_on() == 0) memory_.recalled_to = node;
}

void Place::end_recall() {
  if (due_back_on() != 0) set_drained_from(0);
  memory_.recalled_to = 0;
}

void Place::nodes_came(const std::set<NodeNumber>& nodes) {
  std::erase_if(memory_.failed_on, [&](NodeNumber node) { return nodes.contains(node); });
}

void Place::came_home() { memory_.away = false; }

void Place::activate() { memory_.activated_on = 0; }
void Place::hold() { memory_.held = true; }
void Place::release() { memory_.held = false; }
void Place::exempt() { memory_.exempt_on = is_moving() ? target_ : owner_; }

}  // namespace clus::failover
