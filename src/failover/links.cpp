#include "failover/links.hpp"

#include <algorithm>

#include "base/contains.hpp"
#include "failover/subnets.hpp"

namespace clus::failover {
namespace {

bool is_address_with_network_error(const Resource& resource) {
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

bool has_lost_link(const Resource& resource, NodeNumber owner) {
  // A start that fails with NetworkNotFound counts as a lost link only if the owner is known to lack the link, because
  // a wrong Address or Network property gives that error, too.
  return is_address_with_network_error(resource) &&
         (resource.status == kNetworkNotAvailable || resource.last_failure.in == Failure::In::Service ||
          lacks_link(resource, owner));
}

bool awaits_link(const Resource& resource) {
  // A failure count of 0 identifies a lost link: Running::recover() counts every other network error.
  return resource.state == ResourceState::Failed && !is_active(resource) && resource.wanted &&
         resource.action != RestartAction::None && resource.failures.count == 0 &&
         is_address_with_network_error(resource);
}

}  // namespace clus::failover
