#pragma once
// Moves the healthy roles off a machine that is about to be fenced after a failed stop.
//
// It uses ordinary moves, because a drain would pause the node until somebody resumes it. Each role is moved once, and
// awaited for the sum of its resources' PendingTimeout. The Fencer's thread uses one Evacuation per fence request.
#include <map>

#include "model/hosting/assignments.hpp"

namespace clus::node {

class Evacuation {
 public:
  // Starts the remaining moves, and returns true once no role is still leaving. The roles of the `stuck` resources
  // stay. Throws if the cluster cannot be read.
  bool advance(model::Context context, const model::Shift& shift, const std::vector<model::Assignment>& stuck);

 private:
  struct Leaver {
    Millis until_ms = 0;
    bool is_sent = false;
  };

  std::map<std::string, Leaver> leavers_;  // by group id
};

// Reschedules the groups that are waiting for an owner, now that this machine is no longer to be fenced and can host
// them. Throws on failure.
void wake_waiting_groups(model::Context context, const model::Shift& shift);

}  // namespace clus::node
