#pragma once
// Parses numeric IP addresses, and computes with their subnets. Does no name resolution or network I/O.
#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace clus {

struct IpAddress {
  bool v6 = false;
  std::array<std::uint8_t, 16> bytes{};  // an IPv4 address uses the first four
  auto operator<=>(const IpAddress&) const = default;
  std::uint32_t bits() const { return v6 ? 128 : 32; }
};

// Parses an IPv4 or IPv6 address. Returns nullopt for any other text, including a host name.
std::optional<IpAddress> parse_ip(const std::string& text);
std::string ip_text(const IpAddress& address);

// Parses "10.0.0.5/24". Returns nullopt without a prefix length, or with one that exceeds the address's bits.
struct PrefixedAddress {
  IpAddress address;
  std::uint32_t prefix = 0;
};
std::optional<PrefixedAddress> parse_prefixed(std::string_view text);

// Splits "n1", "n1:3343" or "[fd00::1]:3343". `port` applies if the text has none. Returns nullopt for an invalid port.
struct HostAndPort {
  std::string host;  // without brackets
  std::uint16_t port = 0;
  bool in_brackets = false;
};
std::optional<HostAndPort> split_port(std::string_view text, std::uint16_t port);

// Returns the network address: `address` with all bits after the prefix cleared.
IpAddress network_of(IpAddress address, std::uint32_t prefix);

// netmask() converts the prefix length 24 to "255.255.255.0", and prefix_of() converts back. prefix_of() returns
// nullopt unless the mask is one or more ones followed by zeros.
std::string netmask(std::uint32_t prefix);
std::optional<std::uint32_t> prefix_of(const std::string& netmask);

bool is_loopback(const IpAddress& address);

// Returns why no computer or cluster can have this address, such as a multicast address, or null if it is usable.
const char* why_no_host(const IpAddress& address, std::uint32_t prefix);

// The range of usable host numbers in a subnet: the part of an address after the prefix, limited to its low 32 bits.
struct HostNumbers {
  std::uint32_t first = 0, last = 0;
};
HostNumbers host_numbers(const IpAddress& network, std::uint32_t prefix);
IpAddress host_at(IpAddress network, std::uint32_t number);

// Returns whether the text has 1 to 253 characters, and only letters, digits, dots, hyphens and underscores.
bool is_host_name(const std::string& text);

}  // namespace clus
