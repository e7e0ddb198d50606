#pragma once
// What the planner is told of the world around a group.
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.hpp"
#include "failover/group.hpp"
#include "failover/start_order.hpp"

namespace clus::failover {

struct Node {
  NodeNumber number = 0;
  std::string name;
  bool up = false;          // runs what it has, paused or not
  bool paused = false;      // takes nothing more
  bool awaits_fence = false;   // likewise, because it is about to lose power
};

struct World {
  std::int64_t now_ms = 0;
  std::function<std::int64_t()> utc_offset_ms;   // of the clock by which windows are meant; none: no offset
  std::vector<Node> nodes;

  std::function<std::size_t(NodeNumber)> load;    // how many groups a node has

  // Those of `nodes` that rules about other groups allow for this one: in their order, but for what the rules prefer.
  std::function<std::vector<NodeNumber>(const Group&, std::vector<NodeNumber> nodes)> rank;

  std::function<StartOrder(const Group&)> start_order;

  // Tries to migrate the group's running virtual machines live to the target of its move, if that is how they move.
  std::function<std::optional<FailedMigration>(const Group&)> migrate;

  Mailbox* mailbox = nullptr;

  const Node* find(NodeNumber number) const;
  bool is_up(NodeNumber number) const;
  bool takes_groups(NodeNumber number) const;   // up, and neither paused nor about to be fenced
};

}  // namespace clus::failover
