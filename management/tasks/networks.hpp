#pragma once
// Addresses as users write them, and the networks on which they lie.
#include "model/state/addresses/subnet.hpp"
#include "tasks/task.hpp"

namespace clus::tasks {

using model::Subnet;

// The network of a cluster that was created without addresses. It stands for whatever network a test has in mind.
inline constexpr char kDefaultNetwork[] = "192.0.2.0/24";

struct Address {
  std::string text;  // without the prefix length
  IpAddress ip;
  std::uint32_t prefix = 0;  // 24 or 64 unless it was given
  bool has_prefix = false;
};

// Reads "10.0.0.50" or "10.0.0.50/16".
Address read_address(const std::string& text);
std::vector<Address> read_addresses(const Texts& texts);

struct Network {
  std::string name{};  // empty before there is a cluster
  Subnet subnet{};
  bool is_for_clients = false, has_dhcp = false;
};

// Returns one for each subnet of each network, by name. It does not tell DHCP.
std::vector<Network> networks_of(const Handle& cluster);
// Returns those of the described adapters of these computers.
std::vector<Network> networks_of_computers(const Texts& names);

// Returns the client network of an address, or null. Of nested ones it takes the smallest, as routing does.
const Network* client_network_of(const std::vector<Network>& networks, const IpAddress& address);
bool contains_any(const Subnet& subnet, const std::vector<Address>& addresses);

// Returns whether a client network gets no address, because one of `ignored` lies on it.
bool is_left_out(const Network& network, const std::vector<Address>& ignored);

[[noreturn]] void refuse_unconfigured(const Subnet& subnet);

}  // namespace clus::tasks
