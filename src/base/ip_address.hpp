#pragma once
// Numeric IP addresses and their networks. Nothing here looks up a name or contacts anybody.
#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>

namespace clus {

struct IpAddress {
  bool v6 = false;
  std::array<std::uint8_t, 16> bytes{};  // of an IPv4 address the first four
  auto operator<=>(const IpAddress&) const = default;
  std::uint32_t bits() const { return v6 ? 128 : 32; }
};

// Nothing: the text is no numeric address.
std::optional<IpAddress> parse_ip(const std::string& text);
std::string ip_text(const IpAddress& address);  // as the system spells it

// The address of its network: the bits behind the prefix are 0.
IpAddress network_of(IpAddress address, std::uint32_t prefix);

// "255.255.255.0" and 24. Nothing: its bits are not ones followed by zeros, or all are zeros.
std::string netmask(std::uint32_t prefix);
std::optional<std::uint32_t> prefix_of(const std::string& netmask);

bool is_loopback(const IpAddress& address);

// Returns why no computer or cluster of such a network can have the address; null: it can.
const char* why_no_host(const IpAddress& address, std::uint32_t prefix);

// The numbers that hosts of a network can have, behind its prefix. Those beyond 32 bits are left out.
struct HostNumbers {
  std::uint32_t first = 0, last = 0;
};
HostNumbers host_numbers(const IpAddress& network, std::uint32_t prefix);
IpAddress host_at(IpAddress network, std::uint32_t number);

// Returns whether it has only letters, digits, dots, hyphens and underscores, as host names do.
bool is_host_name(const std::string& text);

}  // namespace clus
