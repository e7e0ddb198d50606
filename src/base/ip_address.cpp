#include "base/ip_address.hpp"

#include <algorithm>

#include "base/numbers.hpp"

#if defined(_WIN32)
#include <winsock2.h>
#include <ws2tcpip.h>
#else
#include <arpa/inet.h>
#endif

namespace clus {
namespace {

using Bytes = std::array<std::uint8_t, 16>;

bool is_mapped_v4(const IpAddress& address) {
  constexpr Bytes kPrefix{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF};
  return address.v6 && std::equal(kPrefix.begin(), kPrefix.begin() + 12, address.bytes.begin());
}

bool is_broadcast(const IpAddress& address, std::uint32_t prefix) {
  if (address.v6 || prefix >= 31) return false;
  for (std::uint32_t bit = prefix; bit < 32; ++bit)
    if ((address.bytes[bit / 8] & 0x80 >> (bit % 8)) == 0) return false;
  return true;
}

}  // namespace

std::optional<IpAddress> parse_ip(const std::string& text) {
  IpAddress address;
  address.v6 = text.find(':') != std::string::npos;
  if (inet_pton(address.v6 ? AF_INET6 : AF_INET, text.c_str(), address.bytes.data()) != 1) return std::nullopt;
  return address;
}

std::string ip_text(const IpAddress& address) {
  char text[INET6_ADDRSTRLEN] = {};
  return inet_ntop(address.v6 ? AF_INET6 : AF_INET, address.bytes.data(), text, sizeof text) ? text : "";
}

std::optional<PrefixedAddress> parse_prefixed(std::string_view text) {
  const std::size_t slash = text.find('/');
  if (slash == std::string_view::npos || text.find('\0') != std::string_view::npos) return std::nullopt;
  const auto address = parse_ip(std::string(text.substr(0, slash)));
  const auto prefix = read_number<std::uint32_t>(text.substr(slash + 1));
  if (!address || !prefix || *prefix > address->bits()) return std::nullopt;
  return PrefixedAddress{*address, *prefix};
}

std::optional<HostAndPort> split_port(std::string_view text, std::uint16_t port) {
  if (const std::size_t colon = text.rfind(':'); colon != std::string_view::npos && !text.ends_with(']')) {
    port = read_number<std::uint16_t>(text.substr(colon + 1)).value_or(0);
    text = text.substr(0, colon);
  }
  if (port == 0) return std::nullopt;
  const bool in_brackets = text.starts_with('[') && text.ends_with(']');
  return HostAndPort{std::string(in_brackets ? text.substr(1, text.size() - 2) : text), port, in_brackets};
}

IpAddress network_of(IpAddress address, std::uint32_t prefix) {
  for (std::uint32_t bit = prefix; bit < address.bits(); ++bit)
    address.bytes[bit / 8] = static_cast<std::uint8_t>(address.bytes[bit / 8] & ~(0x80 >> (bit % 8)));
  return address;
}

std::string netmask(std::uint32_t prefix) {
  IpAddress mask;
  for (std::uint32_t bit = 0; bit < prefix; ++bit)
    mask.bytes[bit / 8] = static_cast<std::uint8_t>(mask.bytes[bit / 8] | 0x80 >> (bit % 8));
  return ip_text(mask);
}

std::optional<std::uint32_t> prefix_of(const std::string& mask) {
  for (std::uint32_t prefix = 1; prefix <= 32; ++prefix)
    if (netmask(prefix) == mask) return prefix;
  return std::nullopt;
}

bool is_loopback(const IpAddress& address) {
  if (!address.v6) return address.bytes[0] == 127;
  return is_mapped_v4(address) ? address.bytes[12] == 127
                               : address.bytes == Bytes{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};
}

const char* why_no_host(const IpAddress& address, std::uint32_t prefix) {
  if (is_mapped_v4(address)) return "an IPv4-mapped address must be written as an IPv4 address";
  if (is_loopback(address)) return "a loopback address cannot be a cluster address";
  if (address.v6 && address.bytes[0] == 0xFF) return "a multicast address cannot be a cluster address";
  if (address.v6 && address.bytes == Bytes{}) return "the unspecified address cannot be a cluster address";
  if (!address.v6 && address.bytes[0] == 0) return "an address of network 0 cannot be a cluster address";
  if (!address.v6 && address.bytes[0] >= 224) return "a multicast or reserved address cannot be a cluster address";
  if (is_broadcast(address, prefix)) return "the broadcast address of a network cannot be a cluster address";
  return nullptr;
}

HostNumbers host_numbers(const IpAddress& network, std::uint32_t prefix) {
  const std::uint32_t host_bits = std::min(network.bits() - prefix, 32U);
  const std::uint32_t last = host_bits == 32 ? 0xFFFF'FFFF : (1U << host_bits) - 1;
  // Leave out the network and broadcast addresses, unless the subnet has only one or two addresses.
  return host_bits < 2 ? HostNumbers{0, last} : HostNumbers{1, last - 1};
}

IpAddress host_at(IpAddress network, std::uint32_t number) {
  const std::size_t end = network.bits() / 8;
  for (std::size_t i = 1; i <= 4; ++i, number >>= 8)
    network.bytes[end - i] = static_cast<std::uint8_t>(network.bytes[end - i] | (number & 0xFF));
  return network;
}

bool is_host_name(const std::string& text) {
  return !text.empty() && text.size() <= 253 && std::all_of(text.begin(), text.end(), [](unsigned char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '.' || c == '-' ||
           c == '_';
  });
}

}  // namespace clus
