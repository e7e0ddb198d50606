#pragma once
// move_group() fills it, the group's handle keeps it, and outcome_of_move() judges by it. It is not stored.
#include "failover/group.hpp"

namespace clus::model {

// How a group stood when a command sent it away. It may move and come back, so its owner alone tells too little.
struct Departure {
  failover::NodeNumber from = 0;  // 0: it was not sent away
  failover::Move last_move{};
};

}  // namespace clus::model
