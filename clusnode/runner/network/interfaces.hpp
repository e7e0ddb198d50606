#pragma once
// The interfaces that this machine has. Reading them takes no privilege.
#include <string>
#include <vector>

#include "base/result.hpp"
#include "runner/ip.hpp"

namespace clus::runner {

// An address of the machine's own: not floating, not loopback, not link-local and not temporary.
struct Interface {
  std::string name{};
  int index = 0;
  Ip address{};
  Subnet subnet{};
  bool has_carrier = false;
  bool operator==(const Interface&) const = default;
};

// In a stable order: by index, IPv4 before IPv6, and the first address of a subnet before further ones.
Result<std::vector<Interface>> read_interfaces();

// Of all routes in all tables, sorted.
Result<std::vector<Ip>> read_gateways();

}  // namespace clus::runner
