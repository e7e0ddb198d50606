#pragma once
// Moves the healthy roles off a machine that is about to be fenced after a failed stop.
//
// These are ordinary moves. A drain would pause the node, and somebody would have to resume it. Each role is moved
// once, and waited for as long as the stops of its resources may take. The Fencer has one for each such request, and
// calls it in its own thread.
#include <map>

#include "model/hosting/assignments.hpp"

namespace clus::node {

class Evacuation {
 public:
  // Returns whether no role is still on its way out. `stuck`: their roles stay. Throws a Refusal.
  bool advance(model::Context context, const model::Shift& shift, const std::vector<model::Assignment>& stuck);

 private:
  struct Leaver {
    Millis until_ms = 0;
    bool is_sent = false;
  };

  std::map<std::string, Leaver> leavers_;  // by the id of the group
};

// Lets the groups go on that have waited because the machine of the shift took none. Throws a Refusal.
void wake_waiting_groups(model::Context context, const model::Shift& shift);

}  // namespace clus::node
