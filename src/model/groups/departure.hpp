#pragma once
// Records where a group's move began, so that outcome_of_move() can later decide whether the move succeeded.
#include "failover/group.hpp"

namespace clus::model {

// A group's owner and previous move at the time a move was requested. The previous move reveals whether the group has
// since left and returned.
struct Departure {
  failover::NodeNumber from = 0;  // the source node; 0 if no move began
  failover::Move last_move{};
};

}  // namespace clus::model
