#include "model/state/nodes/network_states.hpp"

#include <algorithm>
#include <iterator>
#include <map>

#include "base/contains.hpp"

namespace clus::model {

void set_carrier(Record& interface, bool has_it) {
  if (has_it)
    interface.remove(kNoCarrierValue);
  else
    interface.set_number(kNoCarrierValue, 1);
}

bool is_of_networks(const faults::Fault& fault) { return faults::takes_down(fault.kind); }

NetworkFaults::NetworkFaults(const std::vector<faults::Fault>& all) {
  std::copy_if(all.begin(), all.end(), std::back_inserter(faults_), is_of_networks);
}

const faults::Fault* NetworkFaults::of(const Attachment& attachment) const {
  const faults::Fault* of_network = nullptr;
  for (const faults::Fault& fault : faults_) {
    if (fault.kind == faults::Kind::Interface) {
      if (fault.id == attachment.interface_id) return &fault;
    } else if (!of_network && fault.id == attachment.network_id && fault.is_on(attachment.node_name)) {
      of_network = &fault;
    }
  }
  return of_network;
}

std::set<std::string> NetworkFaults::without_route(const std::vector<Attachment>& running) const {
  struct Reach {
    std::vector<const Attachment*> members;
    bool answers = false;
  };
  std::map<std::string_view, Reach> subnets;
  std::map<std::string_view, std::set<std::string_view>> subnets_of_node;
  for (const Attachment& each : running) {
    Reach& subnet = subnets[each.network_id];
    subnet.members.push_back(&each);
    subnet.answers = subnet.answers || !of(each);
    subnets_of_node[each.node_name].insert(each.network_id);
  }
  std::set<std::string> ids;
  for (const auto& [id, subnet] : subnets) {
    if (subnet.members.size() != 1 || !subnet.answers) continue;
    const Attachment& alone = *subnet.members.front();
    const std::set<std::string_view>& own = subnets_of_node[alone.node_name];
    const auto is_reached = [&](const auto& other) { return !own.contains(other.first) && other.second.answers; };
    if (own.size() < subnets.size() && std::none_of(subnets.begin(), subnets.end(), is_reached))
      ids.emplace(alone.interface_id);
  }
  return ids;
}

NetworkState NetworkFaults::interface_state(const Attachment& attachment, bool node_is_up) const {
  if (!node_is_up) return NetworkState::Unavailable;
  if (!attachment.has_carrier || !attachment.has_route) return kInterfaceFailed;
  if (attachment.connectivity == Connectivity::Partial || attachment.connectivity == Connectivity::Alone)
    return kInterfaceUnreachable;
  const faults::Fault* const fault = of(attachment);
  if (!fault) return NetworkState::Up;
  return fault->kind == faults::Kind::Interface ? kInterfaceFailed : kInterfaceUnreachable;
}

NetworkState network_state(const std::vector<NetworkState>& interfaces, bool is_in_parts) {
  if (is_in_parts) return NetworkState::Partitioned;
  // Only unreachable interfaces partition a network. Failed ones do not, because an interface is Up as long as it
  // reaches all interfaces that have not failed.
  const bool any_unreachable = contains(interfaces, kInterfaceUnreachable);
  if (contains(interfaces, NetworkState::Up)) return any_unreachable ? NetworkState::Partitioned : NetworkState::Up;
  return any_unreachable || contains(interfaces, kInterfaceFailed) ? NetworkState::Down : NetworkState::Unavailable;
}

}  // namespace clus::model
