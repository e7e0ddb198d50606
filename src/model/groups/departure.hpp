#pragma once
// Remembers where a group's move began. move_group() fills the Departure, the group's handle keeps it in memory, and
// outcome_of_move() reads it.
#include "failover/group.hpp"

namespace clus::model {

// A group's owner and last move when a move command was accepted. The owner alone is not enough to judge the move,
// because the group may leave and return.
struct Departure {
  failover::NodeNumber from = 0;  // the source node; 0 if no move began
  failover::Move last_move{};
};

}  // namespace clus::model
