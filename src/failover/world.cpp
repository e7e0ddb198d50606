#include "failover/world.hpp"

#include <algorithm>

namespace clus::failover {

const Node* World::find(NodeNumber number) const {
  // Fast path: node numbers are usually consecutive.
  if (number != 0 && number <= nodes.size() && nodes[number - 1].number == number) return &nodes[number - 1];
  const auto found = std::find_if(nodes.begin(), nodes.end(), [&](const Node& node) { return node.number == number; });
  return found == nodes.end() ? nullptr : &*found;
}

bool World::is_up(NodeNumber number) const {
  const Node* node = find(number);
  return node != nullptr && node->up;
}

bool World::takes_groups(NodeNumber number) const {
  const Node* node = find(number);
  return node != nullptr && node->up && !node->paused && !node->awaits_fence;
}

}  // namespace clus::failover
