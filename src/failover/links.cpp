#include "failover/links.hpp"

#include <algorithm>

#include "base/contains.hpp"
#include "failover/subnets.hpp"

namespace clus::failover {
namespace {

bool may_be_of_link(const Resource& resource) {
  const Failure::In in = resource.last_failure.in;
  return resource.without_link && (in == Failure::In::Start || in == Failure::In::Service) &&
         (resource.status == kNetworkNotAvailable || resource.status == Error::NetworkNotFound);
}

}  // namespace

bool lacks_link(const Resource& resource, NodeNumber node) {
  return resource.without_link && contains(*resource.without_link, node);
}

std::size_t links_lacking(const Group& group, NodeNumber node) {
  const auto lacks = [&](const Resource& each) { return each.wanted && lacks_link(each, node); };
  if (std::none_of(group.resources.begin(), group.resources.end(), lacks)) return 0;
  const std::vector<bool> standby = on_standby(group, node);
  std::size_t count = 0;
  for (std::size_t i = 0; i < standby.size(); ++i)
    if (!standby[i] && lacks(group.resources[i])) ++count;
  return count;
}

bool is_worse_linked(const Group& group, const World& world, NodeNumber node) {
  const std::size_t lacking = links_lacking(group, node);
  return lacking != 0 && world.is_up(group.place.owner()) && lacking > links_lacking(group, group.place.owner());
}

// A start that finds no network on a node that has the link fails for its properties.
bool has_lost_link(const Resource& resource, NodeNumber owner) {
  return may_be_of_link(resource) && (resource.status == kNetworkNotAvailable ||
                                      resource.last_failure.in == Failure::In::Service || lacks_link(resource, owner));
}

// Every other failure has been counted.
bool awaits_link(const Resource& resource) {
  return resource.state == ResourceState::Failed && !is_active(resource) && resource.wanted &&
         resource.action != RestartAction::None && resource.failures.count == 0 && may_be_of_link(resource);
}

}  // namespace clus::failover
