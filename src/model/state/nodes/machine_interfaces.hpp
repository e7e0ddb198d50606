#pragma once
// What a daemon publishes of the interfaces of its machine. It does so once any machine of the site has a runner.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/ip_address.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// An address of the machine's own.
struct MachineAddress {
  std::string adapter{};  // "eth0"
  IpAddress address{};
  std::uint32_t prefix = 0;
  bool has_carrier = true;
  bool operator==(const MachineAddress&) const = default;
};

// Equal lists have equal bytes.
std::string encode_interfaces(const std::string& machine, const std::vector<MachineAddress>& addresses);

// Nothing: the machine has published none. The transaction does not rely on the row, because the keeper follows it.
std::optional<std::vector<MachineAddress>> interfaces_of_machine(Transaction& tx, const std::string& machine);

}  // namespace clus::model
