#include "tasks/networks.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/text.hpp"
#include "tasks/parts.hpp"

namespace clus::tasks {

Address read_address(const std::string& text) {
  if (const auto read = parse_prefixed(text))
    return {text.substr(0, text.find('/')), read->address, read->prefix, true};
  const auto ip = parse_ip(text);
  if (!ip) refuse_argument('\'' + printable(text) + "' is not an IP address.");
  return {text, *ip, ip->v6 ? 64U : 24U, false};
}

std::vector<Address> read_addresses(const Texts& texts) {
  std::vector<Address> all;
  for (const std::string& each : texts) all.push_back(read_address(each));
  return all;
}

std::vector<Network> networks_of(const Handle& cluster) {
  std::vector<Network> found;
  for (const std::string& name : sorted_names(cluster.list(CLUSTER_ENUM_NETWORK))) {
    const Properties values(cluster.open(CLUS_OBJECT_NETWORK, name));
    for (const std::string version : {"IPv4", "IPv6"}) {
      const Texts addresses = values.texts(version + "Addresses"), lengths = values.texts(version + "PrefixLengths");
      for (std::size_t i = 0; i < addresses.size() && i < lengths.size(); ++i)
        if (const auto subnet = model::parse_subnet(addresses[i] + '/' + lengths[i]))
          found.push_back({name, *subnet, (values.number("Role") & ClusterNetworkRoleClientAccess) != 0});
    }
  }
  return found;
}

std::vector<Network> networks_of_computers(const Texts& names) {
  std::vector<Network> found;
  const nlohmann::json reply = test_request({}, "computer validate", {{"names", names}});
  for (const auto& each : reply.at("networks"))
    if (const auto subnet = model::parse_subnet(each.at("subnet").get<std::string>()))
      found.push_back({{}, *subnet, each.at("clients").get<bool>(), each.at("dhcp").get<bool>()});
  return found;
}

bool is_left_out(const Network& network, const std::vector<Address>& ignored) {
  if (!contains_any(network.subnet, ignored)) return false;
  if (!network.has_dhcp) return true;
  // Windows leases a DHCP address even on an ignored network (Microsoft, "Add-ClusterFileServerRole", -IgnoreNetwork).
  test_request({}, "warning unused",
               {{"setting", "Ignoring the network " + network.subnet.text()},
                {"why", "it has DHCP, so Windows leases an address there anyway"}});
  return false;
}

const Network* client_network_of(const std::vector<Network>& networks, const IpAddress& address) {
  const Network* best = nullptr;
  for (const Network& each : networks)
    if (each.is_for_clients && each.subnet.contains(address) && (!best || each.subnet.prefix > best->subnet.prefix))
      best = &each;
  return best;
}

bool contains_any(const Subnet& subnet, const std::vector<Address>& addresses) {
  return std::ranges::any_of(addresses, [&](const Address& each) { return subnet.contains(each.ip); });
}

void refuse_unconfigured(const Subnet& subnet) {
  raise({0, "The network " + subnet.text() + " has no DHCP. Give it an address, or ignore it.",
         Error::Kind::UnconfiguredNetwork, subnet.text()});
}

}  // namespace clus::tasks
