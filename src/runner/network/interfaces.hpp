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

Result<std::vector<Interface>> read_interfaces();  // in a stable order
Result<std::vector<Ip>> read_gateways();

}  // namespace clus::runner
