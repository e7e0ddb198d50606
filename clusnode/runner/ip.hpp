#pragma once
// IPv4 and IPv6 addresses and subnets.
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/ip_address.hpp"

namespace clus::runner {

struct Ip : IpAddress {
  static std::optional<Ip> parse(std::string_view text);  // accepts only numeric addresses, without an IPv6 zone
  std::string text() const { return ip_text(*this); }
  std::size_t size() const { return v6 ? 16 : 4; }
  Ip next() const;  // returns the address plus one; the highest address wraps around to zero
  auto operator<=>(const Ip&) const = default;
};

struct Subnet {
  Ip first{};  // the network address, whose host bits are zero
  std::uint32_t prefix = 0;

  static Subnet of(const Ip& address, std::uint32_t prefix);
  static std::optional<Subnet> parse(std::string_view text);  // parses CIDR notation, such as "10.0.0.0/24"
  std::string text() const { return first.text() + '/' + std::to_string(prefix); }
  Ip last() const;
  bool contains(const Ip& address) const { return address.v6 == first.v6 && of(address, prefix) == *this; }
  auto operator<=>(const Subnet&) const = default;
};

}  // namespace clus::runner
