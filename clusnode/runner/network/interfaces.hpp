#pragma once
// Lists this machine's network interfaces and gateways. Needs no privileges.
#include <string>
#include <vector>

#include "base/result.hpp"
#include "runner/ip.hpp"

namespace clus::runner {

// One of the machine's own IP addresses, with its interface. Floating, loopback, link-local and temporary addresses are
// excluded.
struct Interface {
  std::string name{};
  int index = 0;
  Ip address{};
  Subnet subnet{};
  bool has_carrier = false;
  bool operator==(const Interface&) const = default;
};

// Returns the machine's own addresses in a stable order: by interface index, IPv4 before IPv6, and primary addresses
// before secondary ones.
Result<std::vector<Interface>> read_interfaces();

// Returns the gateways of all routes in all routing tables, sorted.
Result<std::vector<Ip>> read_gateways();

}  // namespace clus::runner
