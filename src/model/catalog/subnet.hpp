#pragma once
// An IPv4 or IPv6 subnet: a network address and a prefix length.
#include <cstdint>
#include <optional>
#include <string>

#include "base/ip_address.hpp"

namespace clus::model {

struct Subnet {
  IpAddress network;
  std::uint32_t prefix = 0;

  bool contains(const IpAddress& address) const {
    return address.v6 == network.v6 && network_of(address, prefix) == network;
  }
  std::string text() const { return ip_text(network) + '/' + std::to_string(prefix); }
  auto operator<=>(const Subnet&) const = default;
};

// Parses CIDR notation such as "10.0.0.0/24", and clears the host bits.
inline std::optional<Subnet> parse_subnet(const std::string& text) {
  const auto read = parse_prefixed(text);
  if (!read || read->prefix == 0) return std::nullopt;
  return Subnet{network_of(read->address, read->prefix), read->prefix};
}

}  // namespace clus::model
