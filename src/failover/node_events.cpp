#include "failover/node_events.hpp"

#include <algorithm>
#include <utility>

namespace clus::failover {

bool nodes_lost(Place& place, const std::set<NodeNumber>& nodes) {
  if (!nodes.contains(place.owner())) return false;
  place.lose();
  return true;
}

bool nodes_came(Place& place, const std::set<NodeNumber>& nodes, bool is_up, bool waits) {
  const auto& failed_on = place.memory().failed_on;
  const bool had_failed_there =
      std::any_of(failed_on.begin(), failed_on.end(), [&](NodeNumber node) { return nodes.contains(node); });
  place.nodes_came(nodes);
  return had_failed_there || !is_up || place.memory().away || waits;
}

bool node_drained(Place& place, NodeNumber node, NodeNumber target, bool forced) {
  if (place.owner() != node) return false;
  place.drain(target, forced);
  return true;
}

bool node_resumed(Place& place, NodeNumber node, DrainedGroups then, bool waits) {
  const bool drained = place.memory().drained_from == node;
  if (drained) place.end_drain(then);
  return drained || (place.owner() == node && waits);
}

bool node_recalls(Place& place, NodeNumber node, bool owner_is_paused) {
  if (place.owner() == node || !(place.memory().away || owner_is_paused)) return false;
  place.recall(node);
  return true;
}

void forget_node(Place& place, NodeNumber node) {
  // The evicted node can still be the owner, if no other node could take the group. Leave the group without an owner.
  if (place.owner() == node) place.wait_on(0);
  if (place.source() == node) (void)place.turn_back(false);
  if (place.target() == node) place.redirect(kAnyNode);
  if (place.memory().recalled_to == node) place.end_recall();
  Place::Memory memory = place.memory();
  if (memory.drained_from == node) memory.has_survived_drain = memory.was_locked_in_drain = false;
  std::erase(memory.failed_on, node);
  for (NodeNumber* const remembered : {&memory.drained_from, &memory.exempt_on, &memory.activated_on})
    if (*remembered == node) *remembered = 0;
  place = {place.state(), place.owner(), place.target(), place.source(), std::move(memory)};
}

}  // namespace clus::failover
