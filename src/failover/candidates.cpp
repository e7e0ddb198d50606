#include "failover/candidates.hpp"

#include <algorithm>
#include <map>

#include "base/contains.hpp"
#include "failover/links.hpp"
#include "failover/subnets.hpp"

namespace clus::failover {
namespace {

// Nodes that are not in the list come behind it.
std::ptrdiff_t place_in_list(const Group& group, NodeNumber node) {
  return std::find(group.preferred.begin(), group.preferred.end(), node) - group.preferred.begin();
}

std::vector<NodeNumber> by_rules(const Group& group, const World& world, std::vector<NodeNumber> nodes) {
  return world.rank ? world.rank(group, std::move(nodes)) : nodes;
}

void keep_best_linked(const Group& group, const World& world, std::vector<NodeNumber>& nodes) {
  std::size_t fewest = group.resources.size();
  for (const NodeNumber node : nodes) fewest = std::min(fewest, links_lacking(group, node));
  std::erase_if(nodes, [&](NodeNumber node) {
    return links_lacking(group, node) > fewest || is_worse_linked(group, world, node);
  });
}

}  // namespace

bool can_run_on(const Resource& resource, NodeNumber node) {
  return resource.possible.empty() || contains(resource.possible, node);
}

const Resource* resource_that_bars(const Group& group, NodeNumber node) {
  std::vector<bool> standby;
  for (std::size_t i = 0; i < group.resources.size(); ++i) {
    if (can_run_on(group.resources[i], node)) continue;
    if (standby.empty()) standby = on_standby(group, node);
    if (!standby[i]) return &group.resources[i];
  }
  return nullptr;
}

bool may_start_on(const Resource& resource, const World& world, NodeNumber node) {
  return resource.is_witness ? world.is_up(node) : world.takes_groups(node);
}

bool is_allowed(const Group& group, const World& world, NodeNumber node) {
  return node == group.place.memory().exempt_on || !world.rank || !world.rank(group, {node}).empty();
}

bool suits(const Group& group, const World& world, NodeNumber node) {
  return world.takes_groups(node) && can_host(group, node) && !is_worse_linked(group, world, node) &&
         is_allowed(group, world, node);
}

std::vector<NodeNumber> candidates_without_rules(const Group& group, const World& world, NodeNumber but) {
  std::vector<NodeNumber> able;
  for (const Node& node : world.nodes)
    if (node.number != but && world.takes_groups(node.number) && can_host(group, node.number))
      able.push_back(node.number);
  keep_best_linked(group, world, able);
  std::map<NodeNumber, std::ptrdiff_t> places;
  for (const NodeNumber node : able) places[node] = place_in_list(group, node);
  // The load is asked for only where the list does not decide: it takes a look at all groups.
  std::stable_sort(able.begin(), able.end(), [&](NodeNumber a, NodeNumber b) {
    if (places[a] != places[b]) return places[a] < places[b];
    return world.load && world.load(a) < world.load(b);
  });
  return able;
}

std::vector<NodeNumber> candidates(const Group& group, const World& world, NodeNumber but) {
  return by_rules(group, world, candidates_without_rules(group, world, but));
}

std::vector<NodeNumber> successors(const Group& group, const World& world) {
  const NodeNumber owner = group.place.owner();
  std::vector<NodeNumber> able = candidates_without_rules(group, world, owner);
  const std::ptrdiff_t own = place_in_list(group, owner);
  const auto behind =
      std::find_if(able.begin(), able.end(), [&](NodeNumber node) { return place_in_list(group, node) > own; });
  std::rotate(able.begin(), behind, able.end());
  return by_rules(group, world, std::move(able));
}

}  // namespace clus::failover
